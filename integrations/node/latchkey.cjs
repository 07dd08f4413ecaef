module.exports = require("./latchkey.mjs");
