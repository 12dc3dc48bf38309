module.exports = { port: Number(process.env.PORT), tables: [require("../../../tables/Orders.schema.json")] };
