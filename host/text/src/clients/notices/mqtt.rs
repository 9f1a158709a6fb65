//! MQTT brokers and clients.

use crate::clients::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;

const NO_START: &str = "mosquitto did not start; see /var/log/mosquitto/mosquitto.log, or run mosquitto -c /etc/mosquitto/mosquitto.conf: mostly a wrong line, a file that it may not read, or its port";
const BRIDGE: &str = "the bridge does not start; correct its block in mosquitto.conf: connection, address and at least one topic";
const NO_FILE: &str =
    "mosquitto does not find this file or may not read it; correct the path, and let user mosquitto read it";
const AWS_PORT: &str = "AWS IoT is not reached; take the endpoint with -ats of your account and region, port 8883, and look at the firewall";
const AWS_KEYS: &str = "no TLS connection to AWS IoT was made; give AmazonRootCA1.pem, and certificate and key of one pair, and set the clock";
const AWS_POLICY: &str = "AWS IoT took the connection and gave no answer; activate the certificate, and attach a policy that allows iot:Connect with this client id";

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    // mosquitto: its file
    notice("mosquitto.service: Main process exited, code=exited", NO_START), notice("Job for mosquitto.service failed", NO_START),
    notice("-c {dir}/mosquitto.conf (code=exited, status=1", NO_START), notice("-c {dir}/mosquitto.conf (code=exited, status=3", NO_START),
    notice("mosquitto.service: Start request repeated too quickly", NO_START), notice("Failed to start Mosquitto MQTT", NO_START),
    notice("Error found at {file}.conf:0.", NO_FILE),
    notice("Error creating bridge: Protocol error", "the bridge got no TLS connection; check the other broker's port, bridge_cafile, and the name in its certificate"),
    notice("Error: Problem setting TLS options", "the client cannot open a file of --cafile, --cert or --key; correct the path, and let this user read it"),
    notice("Error: Invalid bridge configuration", BRIDGE),
    notice("Error: Duplicate bridge name", BRIDGE),
    notice("Error: Both certfile and keyfile must be provided", "a listener with TLS needs certfile and keyfile; write both below its listener line"),
    notice("Error: Config file '{file}' is a directory", "the file was not there as Docker mounted it, and Docker made a directory; remove that, write the file, and start it anew"),
    notice("per_listener_settings must be set before any other security settings", "write per_listener_settings as the first line of mosquitto.conf"),
    notice("Error: Unable to open include_dir", NO_FILE),
    notice("Error opening acl file", NO_FILE),
    notice("Error opening psk file", NO_FILE),
    notice("Error: Unable to load plugin", NO_FILE),
    notice("Error: Corrupt password file at line", "a line of the password file is no user:hash; delete that line, and set its user anew: mosquitto_passwd FILE USER"),
    notice("Warning: Unable to decode line in password file", "a password there is no hash; set this user anew: mosquitto_passwd FILE USER; -U ruins a file that has hashes already"),
    notice("Error: Unable to write pid file", "mosquitto may not write there; take pid_file out, or chown its directory to mosquitto"),
    notice("Error: Unsupported persistent database format version", "mosquitto.db was written by a newer release; start that one"),
    notice("Future versions will refuse to load this file", "the file belongs to another user or group; nothing breaks yet; chown mosquitto: FILE, and chmod 0700 it"),
    notice("Dropping too large outgoing PUBLISH", "a message is larger than this client takes, and was dropped; send less at once, or raise the client's maximum packet size"),
    notice("has exceeded its receive-maximum quota", "the client sends more at once than agreed; upgrade its library"),
    notice("Expiring client {id} due to timeout", "a client that stayed away is forgotten, and the messages that waited for it are lost; if it still counts, raise persistent_client_expiration"),
    notice("Warning: Unable to connect bridge", "the bridge does not reach the other broker, and tries again; correct address and port, and look whether that runs"),
    harmless("does not support MQTT v5.0, reconnecting using", "the other broker is older; nothing to do; bridge_protocol_version mqttv311 spares the first try"),
    notice("Connection Refused: unknown reason", "the broker refuses, and this library does not know why; its log says it"),
    notice("while trying to create a SSL ctx", NO_FILE),
    notice("you are attempting to connect to port 8883 without TLS", "this port wants TLS; give --cafile, or take port 1883"),
    notice("Error: You must provide a topic", "the command lacks its topic; add -t NAME"),
    notice("Error: Client not connected when trying to publish", "nothing was sent; wait for the connect callback before you publish"),
    // EMQX, HiveMQ, Azure
    harmless("exit with reason: {error,remote}", "a client on WebSocket has closed its connection; nothing to do"),
    notice("mqueue is full", "a client takes messages more slowly than they come, and some are dropped; let it read faster, or raise max_mqueue_len"),
    notice("authorization_permission_denied", "the broker's rules do not allow this topic to the client; add a rule in its access control"),
    notice("cannot_publish_to_topic_due_to_not_authorized", "the broker's rules do not allow this topic to the client, and the message was dropped; add a rule"),
    notice("bad_frame_header", "a client speaks no MQTT at this port, as with TLS on one side alone; give it the right port"),
    notice("high_system_memory_usage", "the broker's machine is short of memory; give it more, or look which sessions hold messages"),
    notice("IotHubUnauthorizedAccess", "Azure refuses the device's token; copy the device's own connection string, and set its clock"),
    // AWS IoT's C library: `AWS_IOT: Error(-23) connecting to`
    notice("Error(-3) connecting to", AWS_PORT), notice("Error(-24) connecting to", AWS_PORT), notice("Error(-22) connecting to", AWS_PORT),
    notice("Error(-23) connecting to", "no address came for the endpoint; copy it from the console (Settings), and wait until Wi-Fi has an address"),
    notice("Error(-4) connecting to", AWS_KEYS), notice("Error(-9) connecting to", AWS_KEYS), notice("Error(-12) connecting to", AWS_KEYS),
    notice("Error(-17) connecting to", AWS_KEYS), notice("Error(-19) connecting to", AWS_KEYS), notice("Error(-20) connecting to", AWS_KEYS),
    notice("Error(-21) connecting to", AWS_KEYS),
    notice("Error(-26) connecting to", AWS_POLICY), notice("Error(-27) connecting to", AWS_POLICY), notice("Error(-28) connecting to", AWS_POLICY),
    // Home Assistant
    notice("Unable to connect to the MQTT broker", "Home Assistant does not reach the broker; correct address, port, user and password: in the add-on core-mosquitto and a user of Home Assistant"),
    // Clients
    notice("Invalid MSG_TYPE response", "what answered is no MQTT broker, or wants TLS; correct port and scheme: mqtt:// has 1883, mqtts:// 8883"),
    notice("Configuration mismatch: wrong broker url", "the address cannot be read; write mqtt://HOST:1883 or mqtts://HOST:8883"),
    notice("Please enable MQTT_ENABLE_", "the firmware was built without it; switch it on in menuconfig, below ESP-MQTT"),
    notice("mqtt_client: {kind} message cannot be created", "the packet does not fit esp-mqtt's buffer, or a topic is empty; raise buffer.size in esp_mqtt_client_config_t: a long token needs more than 1024"),
    notice("outbox_enqueue({n}): Memory exhausted", "messages that wait for the broker have used up the heap; publish less while there is no connection, and set outbox.limit"),
    notice("MQTT client error, client is in an unrecoverable state", "the client has to be made anew; esp_mqtt_client_destroy(), then init"),
    notice("Clean Session flag must be true if client has a null id", "the broker cannot remember a client without an id; give it one, or a clean session"),
    notice("non-CONNACK first packet received", "what answered is no MQTT broker; correct port and scheme: tcp:// has 1883, ssl:// 8883"),
    doubt("connection lost before Publish completed", "the message may have arrived, and may not; the client sends it again after it connects, with a stored session"),
    doubt("connection lost before Subscribe completed", "the broker is gone; subscribe in the OnConnect handler, so that it comes back after each connection"),
    notice("no servers defined to connect to", "the client has no address; AddBroker(\"tcp://HOST:1883\")"),
    notice("BrokerRecvTask can't receive a packet from Broker", "the broker has closed the gateway's connection; its log says why: mostly a login, or a client id that is there twice"),
    notice("aedes/lib/write.js", "a client was gone as aedes wrote to it; nothing is wrong with the broker; handle its clientError event, or update aedes"),
];
