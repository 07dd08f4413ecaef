// A CommonJS program gets the Node.js library's types and classes from require().
import latchkey = require("latchkey");

using client = new latchkey.Client();
export const name: string = client.lock("orders/42").name;
