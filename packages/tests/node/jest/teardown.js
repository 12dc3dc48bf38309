module.exports = () => globalThis.stopPartita();
