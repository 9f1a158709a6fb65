// Prints a `client,code,text` line for each node-zookeeper-client exception.
"use strict";

const { Exception } = require("node-zookeeper-client");

for (const [name, code] of Object.entries(Exception)) {
  if (typeof code === "number" && code !== 0) {
    console.log(["node-zookeeper-client", code, Exception.create(code).message.replace(/^Exception: (\w+)\[.*$/, "$1")].join(","));
  }
}
