const { shareServer } = require("partita");
const { init } = require("../orders.js");

module.exports = async () => {
  globalThis.stopPartita = await shareServer({ init });
};
