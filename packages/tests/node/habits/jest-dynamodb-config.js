module.exports = async () => ({ port: 8000, tables: [require("./tables.js").schemaOf("Global")] });
