// Prints client,code,text for each exception of node-zookeeper-client.
"use strict";

const { Exception } = require("node-zookeeper-client");

for (const [name, code] of Object.entries(Exception)) {
  if (typeof code === "number" && code !== 0) {
    console.log(["node-zookeeper-client", code, Exception.create(code).message.replace(/^Exception: (\w+)\[.*$/, "$1")].join(","));
  }
}
