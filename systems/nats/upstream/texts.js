// Prints a `client,code,text` line for each nats.js error.
"use strict";

const { ErrorCode, NatsError } = require("nats");

const cell = (text) => (/[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
const texts = new Set(Object.values(ErrorCode).map((code) => String(NatsError.errorForCode(code))));
// Version 3 has error classes. Print the name of each class, and its fixed message if it has one.
const { errors } = require("@nats-io/nats-core");
const { JetStreamStatusError, jserrors } = require("@nats-io/jetstream/internal");
for (const Class of Object.values({ ...errors, ...jserrors, JetStreamStatusError })) {
  try {
    const error = new Class("{subject}");
    texts.add(error.name);
    if (error.message && error.message !== "{subject}") texts.add(error.message);
  } catch {
    texts.add(Class.name); // the constructor requires a server response
  }
}
for (const text of texts) console.log(["nats.js", "", cell(text)].join(","));
