//! MQTT's brokers, and the home: Zigbee2MQTT, ZHA, Home Assistant, Node-RED.

use crate::clients::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;

const STICK: &str = "the Zigbee stick does not answer; unplug it, correct serial.port and adapter, and end other programs that use it: ZHA, deCONZ, a second Zigbee2MQTT";
const STICK_GONE: &str = "the Zigbee stick has gone or was reset; look at its USB cable and supply, or at the network to it, then restart Zigbee2MQTT";
const ASLEEP: &str = "the Zigbee device did not answer; look whether it has power and is near enough; wake a battery device: press its button as you send";
const ROUTE: &str =
    "the Zigbee device is not reached; look whether it has power, and put a router (a lamp or plug) between";
const RADIO: &str = "the radio is disturbed or overloaded; put the stick on a USB 2 extension cable, away from Wi-Fi and USB 3, and send less at once";
const OTHER_NETWORK: &str = "the stick and configuration.yaml have different networks; write pan_id, ext_pan_id, network_key and channel of the stick back; a new network needs new pairing of all";
const PAIR: &str =
    "the device did not finish pairing; reset it near the stick, keep it awake by its button, and try again";
const NO_START: &str = "mosquitto did not start; see /var/log/mosquitto/mosquitto.log, or run mosquitto -c /etc/mosquitto/mosquitto.conf: mostly a wrong line, a file that it may not read, or its port";
const BRIDGE: &str = "the bridge does not start; correct its block in mosquitto.conf: connection, address and at least one topic";
const NO_FILE: &str =
    "mosquitto does not find this file or may not read it; correct the path, and let user mosquitto read it";
const AWS_PORT: &str = "AWS IoT is not reached; take the endpoint with -ats of your account and region, port 8883, and look at the firewall";
const AWS_KEYS: &str = "no TLS connection to AWS IoT was made; give AmazonRootCA1.pem, and certificate and key of one pair, and set the clock";
const AWS_POLICY: &str = "AWS IoT took the connection and gave no answer; activate the certificate, and attach a policy that allows iot:Connect with this client id";
const DISCOVERY: &str = "Home Assistant does not take this setting of MQTT; correct it as the text says; entities by hand stand below mqtt:, and not below sensor:";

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
    // Zigbee2MQTT: start
    notice("Error while starting zigbee-herdsman", STICK),
    notice("Failed to start zigbee-herdsman", STICK),
    notice("zigbee2mqtt-fails-to-start", STICK),
    notice("No valid USB adapter found", "Zigbee2MQTT does not know the stick; write serial: port: and adapter: (zstack, ember, deconz) into configuration.yaml"),
    notice("Configuration is not consistent with adapter", OTHER_NETWORK),
    notice("configuration-adapter mismatch", OTHER_NETWORK),
    notice("Refusing to start because configuration is not valid", "configuration.yaml has an error; the lines below name it; mostly indentation, or a setting that this release has dropped"),
    notice("'ezsp' driver is not compatible with firmware", "the stick's firmware is newer; write adapter: ember into configuration.yaml"),
    notice("is not supported by Host", "the stick's firmware is older than this program takes; update the firmware"),
    notice("HOST_FATAL_ERROR", STICK_GONE),
    notice("NCP_FATAL_ERROR", STICK_GONE),
    notice("ASH disconnected", STICK_GONE),
    notice("NCP Fatal Error", STICK_GONE),
    notice("Driver connection closed unexpectedly", STICK_GONE),
    notice("SRSP - {what} after {n}ms", STICK),
    notice("network commissioning failed", "the stick cannot make or join this network; end the other Zigbee program with the same network, or change pan_id and channel: then pair all anew"),
    notice("Re-commissioning your network will require re-pairing", OTHER_NETWORK),
    // Zigbee2MQTT: devices
    notice("MAC transaction expired (240)", ASLEEP),
    notice("APS no ack (183)", ASLEEP),
    notice("MAC no ack (233)", ASLEEP),
    notice("Data request failed with error:", ASLEEP),
    notice("Data request failed with error: 'No network route' (205)", ROUTE),
    notice("Data request failed with error: 'MAC channel access failure' (225)", RADIO),
    notice("Data request failed with error: 'Buffer full' (17)", RADIO),
    notice("Delivery failed for '", ASLEEP),
    notice("Failed to ping '", "the device does not answer, and counts as offline; look whether it has power; a lamp behind a wall switch does this"),
    notice("(Timeout - {n} - {n} - {n} - {n} - {n} after {n}ms)", ASLEEP),
    notice("failed: 'Error: ZCL command", ASLEEP),
    notice("failed: 'Error: Command", ASLEEP),
    notice("(TABLE_FULL)", "the device has no room for more reports or bindings; unbind others, or reset it and pair it again"),
    notice("(INSUFFICIENT_SPACE)", "the device has no room for more reports or bindings; unbind others, or reset it and pair it again"),
    notice("(UNSUPPORTED_ATTRIBUTE)", "the device does not have this value; update Zigbee2MQTT; harmless, if the device works"),
    notice("Failed to interview '", PAIR),
    notice("Failed to configure '{name}', attempt", "the device did not take its settings; wake it by its button, then press Reconfigure in Zigbee2MQTT"),
    notice("Interview of '{name}' failed", PAIR),
    notice("has not successfully been paired", PAIR),
    notice("No converter available for '", "Zigbee2MQTT does not know this key of this device; see the device's page under Exposes, or update"),
    notice("Received message from unsupported device", "Zigbee2MQTT does not know this device yet; update, or write an external converter"),
    notice("Device '{name}' left the network", "the device has left: it was reset, or removed; pair it again, if you want it back"),
    notice("Entity '{name}' is unknown", "the topic names a device that is not there; correct its friendly_name"),
    notice("Device didn't respond to OTA request", ASLEEP),
    notice("Found '{file}' when writing database, indicating past write failure", "the disk was full or failed before; look at its free room; the old file was kept beside"),
    harmless("NOTIFY_SOCKET env is set", "a service of systemd lacks its watchdog, and all runs; nothing to do"),
    // Z-Wave JS
    notice("The node did not acknowledge the command", "the Z-Wave device did not answer; look whether it has power and is near enough; wake a battery device; then rebuild its routes"),
    notice("Timeout while waiting for an ACK from the controller", "the Z-Wave stick does not answer; unplug it, correct its port (/dev/serial/by-id), and end other programs that use it"),
    notice("Failed to initialize the driver", "the Z-Wave stick does not answer; unplug it, correct its port (/dev/serial/by-id), and end other programs that use it"),
    notice("The controller is unresponsive", "the Z-Wave stick hangs; unplug it and plug it in, on a USB 2 extension cable; soft reset in Z-Wave JS helps some, and harms others"),
    notice("CHIP Error 0x00000032: Timeout", "the Matter device did not answer; it has to be in the same network as the controller, with IPv6 and multicast; power it off and on"),
    // ZHA and zigpy
    notice("TXStatus.MAC_CHANNEL_ACCESS_FAILURE", RADIO),
    notice("TXStatus.NWK_ROUTE_DISCOVERY_FAILED", ROUTE),
    notice("TXStatus.NWK_NO_ROUTE", ROUTE),
    notice("TXStatus.MAC_NO_ACK", ASLEEP),
    notice("TXStatus.APS_NO_ACK", ASLEEP),
    notice("TXStatus.MAC_TRANSACTION_EXPIRED", ASLEEP),
    notice("DeliveryError: Failed to deliver", ASLEEP),
    notice("zigpy.exceptions.DeliveryError", ASLEEP),
    notice("Failed to enqueue message after {n} attempts", RADIO),
    notice("MAX_MESSAGE_LIMIT_REACHED", RADIO),
    notice("Watchdog heartbeat timeout", STICK_GONE),
    notice("NcpResetCode.", STICK_GONE),
    notice("Network settings do not match most recent backup", "another stick or a reset one is in; restore the backup onto it as ZHA offers, or form a new network, which needs new pairing of all"),
    // Home Assistant
    notice("No matching payload found for entity", "the device says another word than payload_on and payload_off; set them as it writes them, or cut the value out with value_template"),
    notice("Unable to parse origin information from discovery message", "the device's discovery message lacks origin: name; update its firmware; the entity is made all the same, or not at all"),
    notice("when processing MQTT discovery message", DISCOVERY),
    notice("Exception in discovery_done when dispatching", "a device's discovery message has an error; look at it with mosquitto_sub -v -t 'homeassistant/#', and correct or delete it"),
    notice("Exception in async_discover when dispatching", "a device's discovery message has an error; look at it with mosquitto_sub -v -t 'homeassistant/#', and correct or delete it"),
    notice("however, it has the non-numeric value", "the sensor gave a word where a number is expected; let value_template give none in that case, or take unit_of_measurement out"),
    notice("which is not a valid unit for the device class", "unit and device_class do not fit; take a unit that this class has, or leave device_class out"),
    harmless("Component has already been discovered", "a device announced itself again; nothing to do"),
    notice("Setup of platform mqtt is taking over 10 seconds", "the broker does not answer, or has very many devices; look whether it runs"),
    notice("does not generate unique IDs", "two entities have the same unique_id, and the second is left out; give it another, or delete the old retained discovery message"),
    notice("Manually configured MQTT {what} found under platform key", DISCOVERY),
    notice("Invalid config for 'mqtt'", DISCOVERY),
    notice("Invalid config for [mqtt]", DISCOVERY),
    notice("Setup failed for 'mqtt'", "Home Assistant did not start MQTT; the line before says why: mostly the broker's address, user or password"),
    notice("Template variable warning: 'dict object' has no attribute", "the message lacks this key; write {{ value_json.NAME | default(none) }}, and look at it with mosquitto_sub -v -t TOPIC"),
    notice("'value_json' is undefined", "the message is no JSON; write {{ value }}, or look at it with mosquitto_sub -v -t TOPIC"),
    notice("Unable to connect to the MQTT broker", "Home Assistant does not reach the broker; correct address, port, user and password: in the add-on core-mosquitto and a user of Home Assistant"),
    harmless("Can't remove already removed", "a device's discovery came twice; nothing to do"),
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
    // Node-RED
    harmless("Ignoring Raspberry Pi specific node", "this machine is no Raspberry Pi, and its pins are left out; nothing to do"),
    notice("ReferenceError: URL is not defined", "Node.js is too old for this package; install a current one, then npm rebuild"),
    notice("ReferenceError: globalThis is not defined", "Node.js is too old for this package; install a current one, then npm rebuild"),
    notice("Unable to listen on http", "Node-RED does not get its port; end the other Node-RED, or set uiPort in settings.js"),
    notice("Error: port in use", "another program has this port; take another: Node-RED has uiPort in settings.js; or end that program, if nobody needs it"),
    notice("Node type already registered", "two packages have the same node; remove one of them: npm ls in ~/.node-red"),
    harmless("Projects disabled : editorTheme", "Node-RED runs without projects; nothing to do"),
    harmless("Encrypted credentials not found", "no password was stored yet; nothing to do"),
    notice("Your flow credentials file is encrypted using a system-generated key", "the passwords of your flows have a key that this installation alone knows; set credentialSecret in settings.js, and keep it"),
    notice("Waiting for missing types to be registered", "the flows need nodes that are not installed; the lines below name them: npm install, or Manage palette"),
    notice("Missing node modules", "the flows need nodes that are not installed; the lines below name them: npm install, or Manage palette"),
    notice("Flows stopped due to missing node types", "the flows need nodes that are not installed; the lines above name them: npm install, or Manage palette"),
    notice("Error loading credentials: SyntaxError", "Node-RED cannot read its stored passwords; give the old credentialSecret back, or delete flows_cred.json: all passwords are lost"),
    // Clients
    notice("MaxListenersExceededWarning: {what} listeners added to [MqttClient]", "the program adds a listener with each message; add it once, outside of the callback"),
];
