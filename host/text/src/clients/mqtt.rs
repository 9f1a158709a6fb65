//! MQTT: mosquitto and its library, Paho's clients, PubSubClient, esp-mqtt, MQTT.js.

use derrno::{Code, Domain, errno, gai, mosquitto, mqtt, paho, tls_alert, x509};

use super::esp::AFTER_TLS;
use super::general::{self, *};
use super::uninformative::{doubt, harmless, notice};
use crate::codes::{self, Client, Row};
use crate::finding::{Evidence, UninformativeText};
use crate::form::{Sign::*, *};

#[rustfmt::skip]
const WORDS: &[&str] = &[
    "mqtt*", "mosquitto*", "paho*", "pubsubclient", "connack", "mosq", "hivemq*", "emqx*", "vmq_*", "rumqtt*",
    "aiomqtt", "umqtt", "coremqtt*", "adafruit_minimqtt",
];

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::MQTT, Domain::MOSQUITTO, Domain::PAHO],
    words: WORDS,
    codes: &[
        // The log of mosquitto: `Sending CONNACK to 10.0.0.7 (0, 5)`
        CodeForm::new(Domain::MQTT, &["sending connack to {*}, {number}"], &[(&[], SURE)])
            .in_context(mqtt::CONNACK),
        // `Attempting MQTT connection...failed, rc=-2 try again in 5 seconds`
        CodeForm::new(Domain::MQTT, &["connection...failed, rc={number}"], &[(&[], SURE)]),
        // Paho's examples: `Failed to connect, return code 5`, `Connected with result code 5`, `Bad connection Returned code=5`
        CodeForm::new(
            Domain::MQTT,
            &[
                "failed to connect, return code {number}",
                "connected with result code {number}",
                "connected with code {number}",
                "bad connection returned code={number}",
            ],
            &[(&[Between(1, 5)], SURE)],
        ),
        CodeForm::new(
            Domain::PAHO,
            &["failed to connect, return code {number}", "mqtt error [{number}"],
            &[(&[Mentions(&["connect failure", "completion failure"])], NO), (&[Between(-19, -1)], SURE)],
        ),
        CodeForm::new(Domain::PAHO, &["connect failed, rc {number}"], &[(&[Between(-1, -1)], LIKELY)]),
        // Paho of Java in any language: `Client non connecté (32104)`
        CodeForm::new(
            Domain::MQTT,
            &["(32{number}"],
            &[(&[Mentions(&["mqtt", "paho"]), Before(&[")"])], SURE)],
        )
        .read_by(of_java),
        // Tasmota: `MQT: Connect failed to 10.0.0.1:1883, rc 5. Retry in 120 sec`
        CodeForm::new(Domain::MQTT, &["connect failed to {*}, rc {number}"], &[(&[], SURE)]),
        // Tasmota in other languages: `MQT: Verbindung fehlgeschlagen aufgrund von 10.0.0.1:1883, rc -2`
        CodeForm::new(Domain::MQTT, &["mqt: {*}, rc {number}"], &[(&[], SURE)]),
        // The Arduino examples that people start from: `failed with state -2`, `client.state() = 5`
        CodeForm::new(
            Domain::MQTT,
            &["failed with state={number}", "client.state()={number}"],
            &[(&[Between(-4, 5)], LIKELY)],
        ),
        CodeForm::new(Domain::MQTT, &["state={number}"], &[(&[Named, Between(-4, -1)], LIKELY)]),
        // Paho of Java: `MqttDisconnectResponse [returnCode=142, `; aiomqtt: `[code:135] Not authorized`
        CodeForm::new(
            Domain::MQTT,
            &["returncode={number}", "disconnect reason={number}"],
            &[(&[Named, Between(0x80, 0xa2)], LIKELY)],
        ),
        CodeForm::new(
            Domain::MQTT,
            &["[code:{number}"],
            &[(&[Between(0x80, 0xa2), Before(&["] "])], LIKELY)],
        ),
        CodeForm::new(
            Domain::MOSQUITTO,
            &["[code:{number}"],
            &[(&[Between(1, 31), Before(&["] "])], LIKELY)],
        ),
        // Paho's Python says 1 of each connection that is lost: `Unexpected disconnect with rc: 1`
        CodeForm::new(
            Domain::MOSQUITTO,
            &["disconnect with rc={number}", "disconnected with rc={number}", "paho returned rc={number}"],
            &[(&[Between(1, 31)], LIKELY)],
        )
        .read_by(of_disconnect),
        // aws-c-io: `fd=11: connect failed with error code 101.`
        CodeForm::new(Domain::ERRNO, &["connect failed with error code {number}"], &[(&[], LIKELY)])
            .in_context(errno::CONNECT),
        // Azure's C library: `Connection Not Accepted: 0x5`, `CONNACK | SESSION_PRESENT: false | RETURN_CODE: 0x5`
        CodeForm::new(Domain::MQTT, &["connection not accepted={number}"], &[(&[Between(1, 5)], SURE)]),
        CodeForm::new(
            Domain::MQTT,
            &["return_code={number}"],
            &[(&[Between(1, 5), Mentions(&["connack"])], SURE)],
        ),
        // umqtt of MicroPython: `umqtt.simple.MQTTException: 5`
        CodeForm::new(Domain::MQTT, &["mqttexception={number}"], &[(&[Between(1, 5)], SURE)]),
        // EMQX, VerneMQ: `reason: {ssl_error,{tls_alert,{certificate_required,"TLS server: ...`
        CodeForm::new(Domain::TLS_ALERT, &["tls_alert,{{name}"], &[(&[], SURE)]),
        // Home Assistant: `Disconnected from MQTT server core-mosquitto:1883 (7)`
        CodeForm::new(
            Domain::MOSQUITTO,
            &["disconnected from mqtt server {*} ({number}", "unexpected disconnection.{number}"],
            &[(&[], SURE)],
        )
        .read_by(of_disconnect),
        CodeForm::new(Domain::MQTT, CODE, OF_CONNECT),
        CodeForm::new(Domain::MQTT, RESULT, OF_CONNECT),
        CodeForm::new(Domain::PAHO, RESULT, &[(&[Named, Between(-19, -1)], LIKELY)]),
        CodeForm::new(Domain::MOSQUITTO, CODE, OF_LIBRARY).read_by(of_disconnect),
        CodeForm::new(Domain::MOSQUITTO, RESULT, OF_LIBRARY).read_by(of_disconnect),
        CodeForm::new(Domain::MQTT, CODE, &[(&[Named, Between(0x80, 0xa2)], LIKELY)]),
        CodeForm::new(Domain::MQTT, RESULT, &[(&[Named, Between(0x80, 0xa2)], LIKELY)]),
    ],
    texts: &[TextForm::new(&[], &[], "{text}", &[REASON, NUMBER_IF_NAMED, PREFIXED, TEXT])],
    derived: spellings,
    names: &[
        NameForm::new(
            &[],
            Names::Prefixed(&[
                "MQTT_",
                "MOSQ_ERR_",
                "MQTTCLIENT_",
                "MQTTASYNC_",
                "MQTTREASONCODE_",
                "CONNACK_REFUSED_",
            ]),
            Evidence::Name,
            &[OWN_NAME],
        ),
        NameForm::new(&[], Names::Others, Evidence::Name, &[NAME]),
    ],
    messages: &[
        // MQTT.js, esp-mqtt, Paho of Java
        refused(
            mqtt::CONNACK_REFUSED_PROTOCOL_VERSION,
            &[
                "Connection refused: Unacceptable protocol version",
                "Connection refused, bad protocol",
                "RefusedUnacceptableProtocolVersion",
            ],
        ),
        refused(
            mqtt::CONNACK_REFUSED_IDENTIFIER_REJECTED,
            &["Connection refused: Identifier rejected", "Invalid client ID (2)"],
        ),
        refused(
            mqtt::CONNACK_REFUSED_SERVER_UNAVAILABLE,
            &[
                "Connection refused: Server unavailable",
                "Connection refused, server unavailable",
                "Connection Refused: broker unavailable",
                "ConnectionRefused(ServiceUnavailable)",
                "Broker unavailable (3)",
            ],
        ),
        refused(
            mqtt::CONNACK_REFUSED_BAD_USERNAME_PASSWORD,
            &[
                "Connection refused: Bad username or password",
                "Connection refused, bad username or password",
                "MQTT Disconnected: Bad Username or Password", // ESPHome
                "MQTT Disconnected: Malformed Credentials",
                "ConnectionRefused(BadUserNamePassword)",
                "RefusedBadUsernameOrPassword",           // Azure's .NET
                "disconnected: bad username or password", // mosquitto
                "contained an Error Code: BAD_USER_NAME_OR_PASSWORD", // HiveMQ
                "Bad user name or password (4)",          // Paho of Java
                "login failed for bad_username_or_password", // EMQX
                "reason: bad_username_or_password",
                "AMQJS0006E Bad Connack return code:4",
                "MqttConnectReturnCode.badUsernameOrPassword", // Dart
            ],
        ),
        refused(
            mqtt::CONNACK_REFUSED_NOT_AUTHORIZED,
            &[
                "Connection refused: Not authorized",
                "Connection refused, not authorized",
                "Not authorized to connect (5)",
                "disconnected, not authorised",
                "disconnected: not authorised",
                "CONNACK contained an Error Code: NOT_AUTHORIZED",
                "Connected with result code Not authorized",
                "AMQJS0006E Bad Connack return code:5",
                "Connection Refused - Unauthorized", // CircuitPython
                "MQTT Disconnected: Not Authorized",
                // RabbitMQ's plugin, VerneMQ, EMQX
                "MQTT login failed",
                "MQTT connection failed: access refused",
                "can't authenticate client {id} from {address} due to",
                "can't authenticate client {id} due to",
                "login failed for not_authorized",
                "mqtt{line}bad_username_or_password",
                "msg: authentication_failure",
                "Failed to connect to MQTT server: Not authorized", // Home Assistant
                "Unable to connect to MQTT server: MQTT Not authorized", // Frigate
                "MQTT connection:Not authorized to connect",        // Azure's Java
                "ConnectionRefused(NotAuthorized)",                 // rumqttc
                "return code: `NotAuthorized`",
                "MQTT server failed (NotAuthorized)",  // MQTTnet
                "MqttConnectReturnCode.notAuthorized", // Dart
            ],
        ),
        // Paho of Java and JavaScript, esp-mqtt, MQTT.js, Go: no connection was made
        Messages::new(
            Domain::MQTT,
            mqtt::CONNECT_FAILED,
            &[OWN_MESSAGE],
            &[
                "Unable to connect to server (32103)",
                "MqttException: Unable to connect to server",
                "AMQJS0007E Socket error",
                "AMQJSC0001E Connect timed out",
                "TCP/TLS connect failure", // Paho of C
                "TCP connect completion failure",
                "com.hivemq.client.mqtt.exceptions.ConnectionFailedException",
                "MQTT connection to broker {address} failed",
                "Failed to establish new MQTT connection", // AWS on FreeRTOS
            ],
        ),
        Messages::new(
            Domain::MQTT,
            mqtt::CONNECT_FAILED,
            &[AFTER_TLS, OWN_MESSAGE],
            &["mqtt_client: Error transport connect"],
        ),
        Messages::new(
            Domain::MQTT,
            mqtt::CONNECTION_TIMEOUT,
            &[OWN_MESSAGE],
            &[
                "esp_mqtt_connect: mqtt_message_receive() returned",
                "Missing Connection Acknowledgement", // Dart
                "Error: connack timeout",
                "Timed out waiting for a response from the server (32000)",
                "mqtt{line}Timed out waiting for a response from the server",
                "AMQJS0006E Bad Connack",
                "AWS_ERROR_MQTT_TIMEOUT",
                "AWS_ERROR_MQTT5_CONNACK_TIMEOUT",
                ".MqttCommunicationTimedOutException", // MQTTnet
                ".MqttError: Operation timed out",     // aiomqtt
            ],
        ),
        // mosquitto and its clients; what to do stands among the causes in `boards`
        Messages::new(
            Domain::ERRNO,
            errno::EADDRINUSE,
            &[OWN_MESSAGE],
            &["listen socket on port {line}Error: Address already in use"],
        ),
        Messages::new(
            Domain::ERRNO,
            errno::EADDRNOTAVAIL,
            &[OWN_MESSAGE],
            &["ipv6 listen socket on port {line}Error: Address not available"],
        ),
        unreached(
            errno::ECONNREFUSED,
            &[
                "mosquitto_sub {line}Error: Connection refused",
                "mosquitto_pub {line}Error: Connection refused",
            ],
        ),
        // AWS's libraries, with their own numbers
        unreached(
            errno::ECONNREFUSED,
            &["AWS_IO_SOCKET_CONNECTION_REFUSED", "create socket with error 1047"],
        ),
        unreached(
            errno::ETIMEDOUT,
            &[
                "AWS_IO_SOCKET_TIMEOUT",
                "create socket with error 1048",
                "in _create_socket_connection{line}timed out",
            ],
        ),
        unreached(errno::ENETUNREACH, &["AWS_IO_SOCKET_NO_ROUTE_TO_HOST", "create socket with error 1049"]),
        unreached(errno::ENETDOWN, &["AWS_IO_SOCKET_NETWORK_DOWN", "create socket with error 1050"]),
        Messages::new(
            Domain::GAI,
            gai::EAI_NONAME,
            &[OWN_MESSAGE],
            &["AWS_IO_DNS_QUERY_FAILED", "AWS_IO_DNS_INVALID_NAME", "AWS_IO_DNS_NO_ADDRESS_FOR_HOST"],
        ),
        // Erlang's TLS, in EMQX, VerneMQ and RabbitMQ: `generated SERVER ALERT: Fatal - Unknown CA`
        alert(tls_alert::HANDSHAKE_FAILURE, &["ALERT: Fatal - Handshake Failure"]),
        alert(tls_alert::UNEXPECTED_MESSAGE, &["ALERT: Fatal - Unexpected Message"]),
        alert(tls_alert::PROTOCOL_VERSION, &["ALERT: Fatal - Protocol Version"]),
        alert(tls_alert::BAD_CERTIFICATE, &["ALERT: Fatal - Bad Certificate"]),
        alert(tls_alert::CERTIFICATE_EXPIRED, &["ALERT: Fatal - Certificate Expired"]),
        alert(tls_alert::CERTIFICATE_UNKNOWN, &["ALERT: Fatal - Certificate Unknown"]),
        alert(tls_alert::UNKNOWN_CA, &["ALERT: Fatal - Unknown CA"]),
        alert(tls_alert::INSUFFICIENT_SECURITY, &["ALERT: Fatal - Insufficient Security"]),
        alert(tls_alert::INTERNAL_ERROR, &["ALERT: Fatal - Internal Error"]),
        alert(tls_alert::CERTIFICATE_REQUIRED, &["ALERT: Fatal - Certificate Required"]),
        alert(tls_alert::DECRYPT_ERROR, &["ALERT: Fatal - Decrypt Error"]),
        alert(tls_alert::UNSUPPORTED_CERTIFICATE, &["ALERT: Fatal - Unsupported Certificate"]),
        // Paho of Java in the language of the machine
        Messages::new(
            Domain::MQTT,
            mqtt::CONNACK_REFUSED_BAD_USERNAME_PASSWORD,
            &[TRANSLATED],
            &[
                "Benutzername oder Kennwort falsch",
                "Nombre de usuario o contraseña incorrecto",
                "Nom d'utilisateur ou mot de passe incorrect",
                "Nome utente o password non validi",
                "間違ったユーザー名またはパスワードです",
                "잘못된 사용자 이름 또는 비밀번호",
                "Nome de usuário ou senha inválidos",
                "错误的用户名或密码",
                "使用者名稱或密碼不當",
                "Ошибочное имя пользователя или пароль",
                "Niepoprawna nazwa użytkownika lub hasło",
                "Chybné jméno uživatele nebo heslo",
                "Rossz felhasználói név vagy jelszó",
            ],
        ),
        Messages::new(
            Domain::MQTT,
            mqtt::CONNACK_REFUSED_NOT_AUTHORIZED,
            &[TRANSLATED],
            &[
                "Keine Berechtigung für Verbindung",
                "No autorizado a conectarse",
                "L'utilisateur n'est pas autorisé à se connecter",
                "Non autorizzato per la connessione",
                "接続する権限がありません",
                "연결할 수 있는 권한이 부여되지 않음",
                "Não autorizado a conectar",
                "无权连接",
                "未獲授權連接",
                "Нет прав доступа на подключение",
                "Brak autoryzacji do nawiązania połączenia",
                "Chybí autorizace pro připojení",
                "Nem jogosult csatlakozni",
            ],
        ),
        Messages::new(
            Domain::MQTT,
            mqtt::CONNECT_FAILED,
            &[TRANSLATED],
            &[
                "Verbindung zu Server kann nicht hergestellt werden",
                "No es posible conectarse al servidor",
                "Impossible de se connecter au serveur",
                "Impossibile effettuare la connessione al server",
                "サーバーに接続できません",
                "서버에 연결할 수 없음",
                "Não é possível se conectar ao servidor",
                "无法连接至服务器",
                "無法連接到伺服器",
                "Не удается подключиться к серверу",
                "Nie można nawiązać połączenia z serwerem",
                "Nelze se připojit k serveru",
                "Nem lehet kapcsolódni a kiszolgálóhoz",
            ],
        ),
        Messages::new(
            Domain::MOSQUITTO,
            mosquitto::MOSQ_ERR_CONN_LOST,
            &[TRANSLATED],
            &[
                "Verbindung wurde getrennt",
                "Se ha perdido la conexión",
                "Connexion perdue",
                "Connessione persa",
                "接続喪失",
                "연결 유실",
                "Conexão perdida",
                "已断开连接",
                "連線遺失",
                "Соединение потеряно",
                "Utracono połączenie",
                "Připojení bylo ztraceno",
                "Kapcsolat elveszett",
            ],
        ),
        // What other programs say, too
        everyday(Domain::MOSQUITTO, mosquitto::MOSQ_ERR_CONN_REFUSED, &["The connection was refused."]),
        everyday(
            Domain::MOSQUITTO,
            mosquitto::MOSQ_ERR_CONN_LOST,
            &[
                "Connection lost: EOF",
                "network Error : EOF",
                "connection to server lost",
                "onConnectionLost",
                "Error: The connection was lost",
                "disconnect{line}Unspecified error",
                "Disconnected during message iteration",
                "Connect comms goroutine - error triggered",
            ],
        ),
        everyday(
            Domain::MQTT,
            mqtt::DISCONNECTED,
            &["Error: client disconnecting", ".MqttCommunicationException: The client is not connected"],
        ),
        everyday(Domain::MOSQUITTO, mosquitto::MOSQ_ERR_KEEPALIVE, &["Error: Keepalive timeout"]),
        everyday(Domain::MQTT, mqtt::RC_SESSION_TAKEN_OVER, &["reason: discarded", "reason: takenover"]),
        everyday(Domain::MQTT, mqtt::CONNACK_REFUSED_NOT_AUTHORIZED, &["RefusedNotAuthorized"]),
        everyday(Domain::MQTT, mqtt::RC_NOT_AUTHORIZED, &["AUTHORIZATION_FAILURE", "FORBIDDEN_ACCESS"])
            .in_context(mqtt::ACK),
        library(mosquitto::MOSQ_ERR_CONN_REFUSED, &["MQTTServerRefused"]),
        // These keep no message for later, as libmosquitto and Paho's Python do.
        state(
            mqtt::DISCONNECTED,
            &[
                "Client is not connected (32104)",
                "Client is disconnected (32101)",
                "Client is closed (32111)",
                "AMQJS0011E Invalid state",
                "MQTT client is not connected.",    // HiveMQ
                ".MqttClientNotConnectedException", // MQTTnet
                "AWS_ERROR_MQTT_NOT_CONNECTED",
                "Losing qos0 data when client not connected", // esp-mqtt
                "mqtt_client: Client has not connected",
            ],
        ),
        // Nor do these send open messages again by themselves.
        state(
            mqtt::CONNECTION_LOST,
            &[
                "Client is currently disconnecting (32102)",
                "MQTTRecvFailed", // coreMQTT
                "MQTTSendFailed",
                "AWS_ERROR_MQTT_CANCELLED_FOR_CLEAN_SESSION",
                "in wait_msg{line}OSError: -1", // umqtt
                ".ConnectionDroppedError",      // Azure's Python
            ],
        ),
        library(
            mosquitto::MOSQ_ERR_CONN_LOST,
            &[
                "Connection lost (32109)",
                "Lost connection (32109)",
                "Disconnected from MQTT server",
                "AMQJS0008I Socket closed",
                "mqtt_message_receive() returned",
                "MQTT_CLIENT: Error write data or timeout",
                "MQTT_CLIENT: Writing failed",
                // The errno beside these is an old one, or says no more.
                "transport_read() error: errno",
                "transport_read(): EOF",
                "Writing didn't complete in specified timeout",
                "mqtt_client: Poll read error",
                "[code:7] The connection was lost", // aiomqtt
                "Bad socket read/write on client",
                "disconnected: bad socket read/write",
                "Server closed connection without DISCONNECT", // HiveMQ
                "Disconnected from broker: mqtt",              // Node-RED
                "mqtt{line}TCP_DISCONNECTED",                  // AsyncMqttClient
                "MQTT Disconnected: TCP disconnected",         // ESPHome
                "AWS_ERROR_MQTT_UNEXPECTED_HANGUP",
                "libaws-c-mqtt: The connection was closed unexpectedly",
                // Paho's Python, of each connection that is lost
                "disconnect{line}Connection refused - incorrect protocol version",
                "Unexpected MQTT disconnection",
                "Error talking to MQTT: Out of memory",
            ],
        ),
        library(
            mosquitto::MOSQ_ERR_KEEPALIVE,
            &[
                "No PING_RESP, disconnected",
                "pingresp not received, disconnecting",
                "MqttState(AwaitPingResp)",
                "Last pingreq isn't acked",
                "MQTTKeepAliveTimeout", // coreMQTT
                "AWS_ERROR_MQTT5_PING_RESPONSE_TIMEOUT",
                "Timeout while waiting for PINGRESP", // HiveMQ
                "AMQJS0004E Ping timed out",
                "Timed out as no activity, keepAlive=", // Paho of Java
                "Timed out as no write activity, keepAlive=",
            ],
        ),
        Messages::new(
            Domain::PAHO,
            paho::MQTTCLIENT_MAX_MESSAGES_INFLIGHT,
            &[OWN_MESSAGE],
            &["Too many publishes in progress"],
        ),
        library(mosquitto::MOSQ_ERR_INVAL, &["Publish topic cannot contain wildcards"]),
        refused(
            mqtt::RC_UNSPECIFIED,
            &[
                "MqttException (128)",
                "MQTTException: 128",
                "Subscribe error: Unspecified error",
                "SUBACK contains only Error Codes",
            ],
        )
        .in_context(mqtt::ACK),
        // The log of mosquitto.
        refused(
            mqtt::RC_MALFORMED_PACKET,
            &["disconnected due to malformed packet", "disconnected: malformed packet"],
        ),
        refused(
            mqtt::RC_SESSION_TAKEN_OVER,
            &[
                "already connected, closing old connection",
                "disconnected: session taken over",
                "clientid_kicked",
                "DUPLICATE_CLIENT_ID", // AWS IoT
                "DUPLICATE_CLIENTID",
                "with duplicate id '",                           // RabbitMQ
                "Another client connected with the same client", // HiveMQ
                "due to duplicate registration",                 // VerneMQ
                "shutdown,takeovered}",                          // EMQX
                "shutdown,takenover}",
                "shutdown,discarded}",
                "shutdown, discarded}",
            ],
        ),
        Messages::new(
            Domain::MQTT,
            mqtt::RC_PROTOCOL_ERROR,
            &[NOT_OF_TLS],
            &[
                "disconnected due to protocol error",
                "disconnected: protocol error",
                "sending multiple CONNECT messages",
            ],
        ),
        Messages::new(
            Domain::MQTT,
            mqtt::RC_NOT_AUTHORIZED,
            &[OWN_MESSAGE],
            &[
                "Denied PUBLISH from",
                "Denied SUBSCRIBE from",
                "Publish error: Not authorized", // MQTT.js
                "Subscribe error: Not authorized",
                "PUBACK contained an Error Code: NOT_AUTHORIZED",
                "Warning: Publish {n} failed: Not authorized", // mosquitto_pub
            ],
        )
        .in_context(mqtt::ACK),
        refused(
            mqtt::RC_KEEP_ALIVE_TIMEOUT,
            &[
                "has exceeded timeout, disconnecting",
                "disconnected: exceeded timeout",
                "MQTT_KEEP_ALIVE_TIMEOUT",                            // AWS IoT
                "Force to close the socket due to keepalive_timeout", // EMQX
                "reason: keepalive_timeout",
                "shutdown,keepalive_timeout}",
                "Shutdown for keepalive_timeout",
                "stopped due to keepalive expired", // VerneMQ
                "The client was idle for too long without sending an MQTT control packet", // HiveMQ
                "Client was idle for too long",
            ],
        ),
        Messages::new(
            Domain::X509,
            x509::V_ERR_HOSTNAME_MISMATCH,
            &[OWN_MESSAGE],
            &["Error: host name verification failed"],
        ),
        refused(
            mqtt::RC_PACKET_TOO_LARGE,
            &[
                "disconnected due to oversize packet",
                "disconnected due to oversize payload",
                "disconnected: oversize packet",
                "disconnected: oversize payload",
                "frame_is_too_large", // EMQX
                "frame_too_large",
            ],
        ),
        refused(
            mqtt::CONNACK_REFUSED_IDENTIFIER_REJECTED,
            &["disconnected: client identifier not valid", "contained an Error Code: IDENTIFIER_REJECTED"],
        ),
        refused(
            mqtt::RC_RECEIVE_MAXIMUM_EXCEEDED,
            &["disconnected: receive maximum exceeded", "Sent too many concurrent PUBLISH messages"],
        ),
        refused(mqtt::RC_ADMINISTRATIVE_ACTION, &["disconnected: administrative action"]),
        refused(mqtt::RC_BAD_AUTHENTICATION_METHOD, &["disconnected: bad authentication method"]),
        refused(mqtt::RC_BANNED, &["disconnected: client banned"]),
        refused(mqtt::RC_CONNECTION_RATE_EXCEEDED, &["disconnected: connection rate exceeded"]),
        refused(mqtt::RC_IMPLEMENTATION_SPECIFIC, &["disconnected: implementation specific error"]),
        refused(mqtt::RC_QUOTA_EXCEEDED, &["disconnected: quota exceeded"]),
        refused(mqtt::RC_SERVER_BUSY, &["disconnected: server busy"]),
        refused(mqtt::RC_SERVER_UNAVAILABLE, &["disconnected: server unavailable"]),
        refused(mqtt::RC_TOPIC_ALIAS_INVALID, &["disconnected: topic alias invalid"]),
        refused(mqtt::RC_QOS_NOT_SUPPORTED, &["disconnected: used disallowed feature"]),
        Messages::new(
            Domain::MOSQUITTO,
            mosquitto::MOSQ_ERR_CONN_LOST,
            &[MESSAGE],
            &["Socket error on client {client}, disconnecting"],
        ),
    ],
    ..general::SYSTEM
}];

/// The reasons of MQTT 5 in one word: `SessionTakenOver` of MQTTnet, `SESSION_TAKEN_OVER` of HiveMQ.
fn spellings(row: &Row) -> Vec<(Client, String)> {
    let is_reason = row.code().domain() == Domain::MQTT && row.native() >= 0x80;
    let texts = codes::prints(row).iter().filter(|(_, text)| is_reason && text.contains(' '));
    // `ProtocolError` is anybody's class.
    let texts = texts.filter(|(_, text)| !text.ends_with("rror")).take(1);
    texts
        .flat_map(|(client, text)| ["", "_"].map(|gap| (*client, text.to_lowercase().replace(' ', gap))))
        .collect()
}
const REASON: &[Rule] = &[
    // Every client says it, and Paho's C alone means its own code.
    (&[Is(&["disconnected"]), Not(&Mentions(&["mqttasync", "paho"]))], NO),
    // Paho's Python prints the reason where the examples had a number.
    (
        &[Between(0x80, 0xa2), After(&["result code ", "result code: ", "reason code ", "reason code: "])],
        LIKELY,
    ),
    (&[OneWord, Between(0x80, 0xa2), Not(&Named)], NO),
    (&[OneWord, Between(0x80, 0xa2), Not(&Is(&["banned"]))], LIKELY),
];

/// Of examples that people start from: `Failed to connect, return code 5`, `Connected with result code 5`
const RESULT: &[&str] = &["return code={number}", "result code={number}", "reason code={number}"];

/// What a broker answers to CONNECT, and the states of PubSubClient.
const OF_CONNECT: &[Rule] =
    &[(&[Named, Between(-4, 5), Mentions(&["connect"]), Not(&Mentions(&["disconnect", "paho-c"]))], LIKELY)];
/// What a call or the disconnect callback says.
const OF_LIBRARY: &[Rule] = &[(&[Named, Between(1, 31)], LIKELY)];

/// The number of a disconnect callback: Paho's Python gives 1, which is no lack of memory, where the link broke, and 16 where
/// the broker was silent.
fn of_disconnect(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    if number == mosquitto::MOSQ_ERR_PROXY {
        return Some((Code::new(domain, number).in_context(mosquitto::PYTHON), Evidence::Number));
    }
    listed(domain, if number == mosquitto::MOSQ_ERR_NOMEM { mosquitto::MOSQ_ERR_CONN_LOST } else { number })
}

/// What the numbers of Paho's Java mean.
fn of_java(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    match number {
        32000 => listed(domain, mqtt::CONNECTION_TIMEOUT),
        32002 => listed(Domain::MOSQUITTO, mosquitto::MOSQ_ERR_KEEPALIVE),
        32104 => listed(domain, mqtt::DISCONNECTED),
        32202 => listed(Domain::PAHO, paho::MQTTCLIENT_MAX_MESSAGES_INFLIGHT),
        _ => None,
    }
}

const fn library(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::MOSQUITTO, native, &[OWN_MESSAGE], texts)
}

const fn state(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::MQTT, native, &[OWN_MESSAGE], texts)
}

const fn everyday(domain: Domain, native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(domain, native, &[EVERYDAY_RULES], texts)
}

const fn alert(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::TLS_ALERT, native, &[OWN_MESSAGE], texts)
}

/// Words of everyday life: only where the line speaks of MQTT.
const TRANSLATED: &[Rule] = &[(&[Mentions(&["mqtt"])], LIKELY)];

const fn unreached(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::ERRNO, native, &[OWN_MESSAGE], texts).in_context(errno::CONNECT)
}

const fn refused(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::MQTT, native, &[MESSAGE], texts)
}

/// A program speaks of MQTT and of a connection in words of its own: a guess.
pub(super) const ANY: &[Rule] = &[(&[Mentions(&["mqtt", "mosquitto", "paho"])], POSSIBLE)];

const UNREACHED: &str = "the program has no connection to the MQTT broker; look whether that runs and lets others in (listener 1883), then at address, port, user and password";
const LOST: &str = "the connection to the MQTT broker is gone; the broker's log says why: often another client with the same client id, or a login that it refuses";
const REFUSED: &str =
    "the MQTT broker refuses the login; correct user name and password, and look at the broker's log";

/// What programs write of their own.
#[rustfmt::skip]
pub(super) const GUESSES: &[UninformativeText] = &[
    notice("connection...failed, rc=0 try again", CONNECTED),
    notice("connection... failed, rc = 0 try again", CONNECTED),
    notice("failed to connect", UNREACHED),
    notice("connect failed", UNREACHED),
    notice("connection failed", UNREACHED),
    notice("connection to {broker} failed", UNREACHED),
    notice("connection error", UNREACHED),
    notice("error connecting", UNREACHED),
    notice("unable to connect", UNREACHED),
    notice("could not connect", UNREACHED),
    notice("couldn't connect", UNREACHED),
    notice("no connection to", UNREACHED),
    notice("cannot connect", UNREACHED),
    notice("can't connect", UNREACHED),
    notice("not connected", UNREACHED),
    doubt("connection lost", LOST),
    doubt("lost connection", LOST),
    doubt("connection was lost", LOST),
    doubt("connection closed", LOST),
    doubt("unexpected disconnect", LOST),
    doubt("error: EOF", LOST),
    doubt("disconnected", LOST),
    notice("unauthorized", REFUSED),
    notice("authentication failed", REFUSED),
    notice("bad credentials", REFUSED),
    notice("invalid credentials", REFUSED),
    doubt("timed out", "the MQTT broker did not answer in time; look whether it runs, and at address, port and TLS"),
    doubt("timeout", "the MQTT broker did not answer in time; look whether it runs, and at address, port and TLS"),
];

/// mosquitto calls it a protocol error when TLS has failed.
pub(super) const NOT_OF_TLS: &[Rule] = &[(&[Mentions(&["ssl routines"])], NO), (&[], LIKELY)];
const STRANGER: &str = "something spoke no MQTT at this port, as a probe, a browser, or a client with TLS on one side alone; give that client the right port";
pub(super) const STRANGERS: &[UninformativeText] = &[
    notice("Client <unknown> disconnected due to protocol error", STRANGER),
    notice("Client <unknown> disconnected: protocol error", STRANGER),
];

/// Brokers' own logs, and clients that name no code.
#[rustfmt::skip]
pub(super) const TEXTS: &[UninformativeText] = &[
    // mosquitto
    notice("appears to be using TLS to connect to a non-TLS listener",
        "a client speaks TLS at a port without; give it the port with TLS (8883), or switch its TLS off"),
    notice("rejected, client did not connect using TLS",
        "a client speaks without TLS at a port that wants it; let it use TLS, or the plain port (1883)"),
    notice("rejected, client did not provide a certificate",
        "this port wants a certificate of each client; give the client one with its key; require_certificate false lets clients in without"),
    notice("denied: max_connections exceeded",
        "the port has as many clients as it may have; raise max_connections in mosquitto.conf"),
    notice("Unable to accept new connection, system socket count has been exceeded",
        "mosquitto may open no more sockets; raise LimitNOFILE= of its service, or ulimit -n"),
    notice("Error: Server certificate/key are inconsistent",
        "key and certificate are of two pairs; give the key that the certificate was made with"),
    notice("Error: Unable to start any listening sockets",
        "mosquitto got no port and ends; the line before says why, mostly that another mosquitto has it"),
    notice("Error: Unable to restore persistent database",
        "mosquitto cannot read what it had stored; move mosquitto.db away, and start it again: retained messages are lost"),
    notice("disconnected due to out of memory", "mosquitto had no memory for this client's packet, mostly a broken or a huge one; look at that client, and at memory_limit"),
    notice("Error found at {file}.conf:", "mosquitto does not start; correct that line of its file; the line before it says why"),
    notice("received null username or password for unpwd check", "a client connects without user or password; give it both: with Home Assistant's add-on those of a user of Home Assistant"),
    notice("Invalid protocol \"MQTT\" in CONNECT", "this mosquitto is older than MQTT 3.1.1; upgrade it, or let the client speak 3.1"),
    notice("password without username, closing connection",
        "a client gives a password and no user name; give it both"),
    harmless("for an unknown packet identifier",
        "a client goes on with a message that the broker has forgotten, as after a restart; nothing to do; if it stays, upgrade the client"),
    notice("with dangerous client id",
        "a client id has + or #, and gets nothing; give the client another id"),
    notice("All subscription requests were denied",
        "the broker's ACL lets this user read none of the topics; add: topic read NAME/#"),
    notice("no listeners configured. This will fail to start", "mosquitto has no port; write \"listener 1883\" into its file"),
    // HiveMQ
    doubt(".MqttSessionExpiredException",
        "the session ended with the connection, and open messages are gone; connect with cleanSession(false), or a sessionExpiryInterval"),
    // Paho
    notice("Client is connected (32100)", "it is connected already, and connects a second time; ask isConnected() first"),
    notice("Connect already in progress (32110)", "it is connecting already; wait for that outcome"),
    notice("The specified SocketFactory type does not match the broker URI (32105)",
        "the address and the TLS settings do not fit; write ssl://HOST:8883 with a socket factory, tcp:// without"),
    notice("Persistence already in use (32200)",
        "another client with the same client id stores in this directory; give each its own id, or new MemoryPersistence()"),
    notice("MqttDefaultFilePersistence.open(", "Paho may not write into its directory; give the client new MemoryPersistence(), which forgets open messages at a restart, or a directory of its own"),
    notice("required positional argument: 'callback_api_version'", "the program was written for version 1 of Paho; write mqtt.Client(mqtt.CallbackAPIVersion.VERSION1, ...)"),
    notice("has no attribute 'CallbackAPIVersion'", "the program needs version 2 of Paho; run pip install --upgrade paho-mqtt"),
    harmless("Callback API version 1 is deprecated", "Paho still serves the old callbacks; nothing to do; VERSION2 needs on_connect(client, userdata, flags, reason_code, properties)"),
    notice("payload must be a string, bytearray, int, float or None", "Paho publishes no dict or list; publish json.dumps() of it"),
    notice("AMQJS0013E Invalid argument", "the call of Paho has a wrong value; give host, a number as port, and a client id"),
    notice("AMQJS0010E", "this browser or runtime lacks it; in node take MQTT.js instead"),
    notice("WebSocket handshake error, connection not upgraded",
        "what answers there begins no WebSocket; take the broker's port for it, and its path: ws_set_options(path=\"/mqtt\"); for wss call tls_set()"),
    // coreMQTT
    notice("MQTTNoMemory", "a packet is larger than coreMQTT's buffer, or too many are open; enlarge the network buffer, or the records of MQTT_InitStatefulQoS()"),
    // AWS IoT
    doubt(".AWSIoTExceptions.publishTimeoutException",
        "AWS IoT did not confirm the message; let the policy allow iot:Publish on this topic, and do not publish with QoS 1 inside of a callback: publishAsync()"),
    notice(".AWSIoTExceptions.subscribeTimeoutException",
        "AWS IoT did not confirm the subscription; let the policy allow iot:Subscribe on topicfilter/NAME, and give each device its own client id"),
    notice(".AWSIoTExceptions.connectTimeoutException",
        "AWS IoT gave no answer; correct the endpoint, activate the certificate, and attach a policy that allows iot:Connect"),
    notice(".AWSIoTExceptions.disconnectTimeoutException", "the connection did not end in time; do not call disconnect() inside of a callback; at the program's end catch this exception"),
    notice("AWS_IO_TLS_ERROR_NEGOTIATION_FAILURE",
        "no TLS connection was made; give AmazonRootCA1.pem, and certificate and key of one pair"),
    notice("AWS_IO_FILE_VALIDATION_FAILURE", "a file is no certificate or key as PEM; give the files that AWS IoT made, and the path of each"),
    notice("AWS_IO_TLS_CTX_ERROR", "key or certificate cannot be used; give both of one pair, as PEM: BEGIN CERTIFICATE and BEGIN RSA PRIVATE KEY"),
    notice("AWS_IO_TLS_NEGOTIATION_TIMEOUT", "the other end took the connection and did not speak TLS; correct the port: AWS IoT has 8883, and 443 with ALPN"),
    notice("AWS_IO_TLS_ERROR_ALERT_RECEIVED", "AWS IoT refuses this device; activate its certificate, and take the endpoint of the same account and region"),
    // EMQX
    notice("emqtt_shutdown", "the other broker has closed EMQX's bridge; correct client id, user and password there; of AWS IoT let the policy allow iot:Connect"),
    // wolfMQTT, aiomqtt
    notice("Error (TLS Connect) (-6)", "TLS failed, and MQTT has not begun; load the broker's CA, connect by the name in its certificate, and set the clock"),
    notice("Error (Network) (-8)", "the broker is not reached, or has closed; correct address and port: 8883 is TLS, 1883 is not"),
    notice("MQTT Socket Connect: Error (Timeout)", "the broker does not answer; correct address and port, and look at the firewall"),
    doubt(".MQTTException: 8", "umqtt has no connection to the broker; call connect() again"),
    notice("is reusable, but not reentrant", "the first try has left this client open; upgrade aiomqtt, or make a new Client for each try"),
    // Home Assistant
    notice("publish failed, is the message too long", "the message is larger than the buffer, or there is no connection; call setBufferSize(1024), and publish after connected()"),
    notice("Timed out waiting for mid", "the broker did not confirm; look whether it runs, and restart it; in Home Assistant reload the MQTT integration"),
    // Zigbee2MQTT
    notice("Cannot send message: topic:",
        "Zigbee2MQTT has no connection to the broker, and dropped the message; look whether the broker runs, and at server in configuration.yaml"),
    notice("MQTT failed to connect, exiting",
        "Zigbee2MQTT does not reach the broker, and ends; correct server, user and password in configuration.yaml; in Docker write the broker's name, not localhost"),
];

/// What other programs could print, too: sure enough only where the line speaks of MQTT or Zigbee.
pub(super) const EVERYDAY_RULES: &[Rule] = &[
    (
        &[Mentions(&[
            "mqt",
            "mosquitto",
            "paho",
            "zigbee",
            "z2m",
            "zh:",
            "emq",
            "homeassistant",
            "iot",
            "client id:",
        ])],
        LIKELY,
    ),
    (&[AnyNamed], NO),
    (&[OtherNamed], NO),
    (&[Part], POSSIBLE),
    (&[Whole], POSSIBLE),
];

#[rustfmt::skip]
pub(super) const EVERYDAY: &[UninformativeText] = &[
    notice("in connect{line}IndexError: bytes index out of range",
        "the broker closed without an answer to umqtt; take TLS on both sides or on none, and give a keepalive; of AWS IoT let the policy allow iot:Connect"),
    notice("on_connect() takes {n} positional arguments but", CALLBACKS), notice("on_connect() missing {n} required", CALLBACKS),
    notice("on_disconnect() takes {n} positional arguments but", CALLBACKS), notice("on_disconnect() missing {n} required", CALLBACKS),
    notice("on_publish() takes {n} positional arguments but", CALLBACKS), notice("on_subscribe() takes {n} positional arguments but", CALLBACKS),
    notice("Error: Unable to load server certificate",
        "mosquitto does not find the certificate or may not read it; correct certfile, and let user mosquitto read it"),
    notice("Error: Unable to load server key file",
        "mosquitto does not find the key or may not read it; correct keyfile, and let user mosquitto read it"),
    notice("Error: Unable to load CA certificates",
        "mosquitto does not find the CA's file or may not read it; correct cafile, and let user mosquitto read it"),
    notice("Unable to drop privileges to '",
        "the machine has no such user; make it, or set user in mosquitto.conf"),
    harmless("disconnected ungracefully", "a client has gone without saying goodbye; nothing to do; of UNKNOWN it is a probe of the balancer"),
    doubt("Server sent DISCONNECT",
        "the broker ends the connection and says why; print the reason code of the exception's getMqttMessage()"),
    notice("WebSocket was closed before the connection was established",
        "no WebSocket was made, and nothing was sent; correct the port and the path (/mqtt), and end() the client after it is connected"),
    notice("Error: Missing protocol", "the address begins with no protocol; write mqtt://HOST or wss://HOST/mqtt"),
    notice("Invalid header flag bits", "the other end speaks no MQTT, or another version; correct the port, or protocolVersion"),
    notice("Offline request detected",
        "AWS IoT has closed the connection; let the certificate's policy allow iot:Connect with this client id, and iot:Publish, Subscribe, Receive"),
    notice("Error: premature close",
        "the other end closed before TLS was done; of AWS IoT: activate the certificate, attach a policy, and take the endpoint with -ats"),
    harmless("shutdown,tcp_closed}", "the other end has gone without saying goodbye; nothing to do; a bridge connects again"),
    harmless("shutdown, closed}", "the other end has gone without saying goodbye; nothing to do"),
    harmless("shutdown,closed}", "the other end has gone without saying goodbye; nothing to do"),
    notice("ssl_error,timeout}", "somebody opened the port for TLS and did not finish the handshake; harmless, if it is a probe of a balancer; else raise handshake_timeout"),
    harmless("shutdown,ssl_closed}", "the other end has gone without saying goodbye; nothing to do; a bridge connects again"),
    harmless("reason: tcp_closed", "a client has gone without saying goodbye; nothing to do"),
    harmless("reason: ssl_closed", "a client has gone without saying goodbye; nothing to do"),
    notice("client_id_not_allowed", "the broker does not take this client id; correct it, or the listener's rules"),
    notice("TLS connection error: 0",
        "the broker closed before TLS was done; take its port with TLS (8883); SetOption103 0 switches TLS off, and the password goes in the clear"),
    notice("TLS connection error: 62",
        "the broker's certificate is of another CA than the firmware trusts; take fingerprints (SetOption132 1), or a firmware with its CA"),
    notice("TLS connection error: 54", "the broker's certificate is out of date, or the device's clock is; see Time"),
    notice("TLS connection error: 296", "the broker refuses the handshake; let it offer TLS 1.2 with ECDHE and AES128-GCM"),
    notice("TLS connection error", "no TLS connection to the broker was made; the number is BearSSL's, listed under TLS in Tasmota's documents"),
];

const CALLBACKS: &str = "the callback is for another version of Paho; with CallbackAPIVersion.VERSION2 write on_connect(client, userdata, flags, reason_code, properties), and so on_disconnect";
const CONNECTED: &str = "0 means that it is connected; the sketch asks the wrong way round: it is to wait while !client.connect(...)";
