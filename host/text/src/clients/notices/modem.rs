//! Modems and their clients: Gammu and ModemManager.

use crate::clients::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;

const NO_NAME: &str =
    "the modem finds no address for the name; correct it, or set a name server (AT+QIDNSCFG, AT+CDNSCFG)";
const NO_DATA: &str = "the modem has no data connection; set the APN, wait until AT+CGREG? says 1 or 5, then activate it: AT+QIACT=1, AT+CGACT=1,1";
const NO_SERVER: &str = "the server does not answer the modem; correct address and port, and look whether it runs, and whether its firewall lets the modem's network pass";
const SLOT: &str =
    "this connection number is still open; close it first (AT+QICLOSE, AT+CIPCLOSE), or take another";
const BUSY: &str = "the modem is still at its last command; wait for its answer before the next";
const SILENT: &str = "the server or the network did not answer in time; look at AT+CSQ, then try again";
const CLOSED: &str = "the other end has closed the connection; open it again when you need it; if it comes at once, look at the server's log";
const POST_SILENT: &str = "the server did not answer in time, and may have what was sent; read back before you send it again, and look at AT+CSQ";
const NO_PHONE: &str = "the modem does not answer at this port; take its other ttyUSB, connection = at115200, and end ModemManager";
const RIGHTS: &str = "the port is in use or not allowed; stop ModemManager, and add the user to dialout";
const SIM: &str =
    "the modem sees no SIM; put one in the right way round, clean its contacts, then restart the modem";
const REFUSED: &str = "the network refuses this SIM or this APN; correct the APN, and see the contract: data, roaming, and the kind of network";

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    // What a maker says in words of its own, where no code is known
    notice("+CME ERROR:", "the modem refuses the command in its maker's own words; do what they say, or look them up in its AT manual"),
    notice("+CMS ERROR:", "the modem refuses the message in its maker's own words; do what they say, or look them up in its AT manual"),
    notice("CFUN state is 0 or 4", "the modem's radio is off; send AT+CFUN=1, and wait for +CPIN: READY"),
    harmless("### Unhandled:", "TinyGSM got a line that it does not know; nothing to do; if the letters are garbled, take 9600 baud and a better supply"),
    // Quectel: `+QIOPEN: 0,563`
    notice("+QIOPEN: {n},552", "the command has a wrong value; see AT+QIOPEN in the manual: context, number, kind, address, port"),
    notice("+QIOPEN: {n},561", NO_DATA),
    notice("+QIOPEN: {n},563", SLOT),
    notice("+QIOPEN: {n},564", BUSY),
    notice("+QIOPEN: {n},568", BUSY),
    notice("+QIOPEN: {n},567", CLOSED),
    notice("+QIOPEN: {n},569", SILENT),
    notice("+QIOPEN: {n},570", NO_DATA),
    notice("+QIOPEN: {n},572", NO_DATA),
    notice("+QIOPEN: {n},573", "the modem has no APN; set it: AT+QICSGP=1,1,\"APN\",\"\",\"\",1"),
    notice("+QSSLOPEN: {n},565", NO_NAME),
    notice("+QSSLOPEN: {n},566", NO_SERVER),
    notice("+QSSLOPEN: {n},569", SILENT),
    notice("+QIURC: \"closed\"", CLOSED),
    notice("+QSSLURC: \"closed\"", CLOSED),
    notice("+QHTTPGET: 701", "the server or TLS refuses; check the URL, and the certificates of AT+QSSLCFG"),
    notice("+QHTTPGET: 702", SILENT), doubt("+QHTTPPOST: 702", POST_SILENT),
    notice("+QHTTPGET: 703", BUSY), notice("+QHTTPPOST: 703", BUSY),
    notice("+QHTTPGET: 707", NO_DATA), notice("+QHTTPPOST: 707", NO_DATA),
    notice("+QHTTPGET: 714", NO_NAME), notice("+QHTTPPOST: 714", NO_NAME),
    notice("+QHTTPGET: 716", NO_SERVER), notice("+QHTTPPOST: 716", NO_SERVER),
    notice("+QMTOPEN: {n},2", SLOT),
    notice("+QMTOPEN: {n},4", NO_NAME),
    notice("+QMTOPEN: {n},5", CLOSED),
    notice("+QMTCONN: {n},2", "the broker did not answer; check its port, TLS and client id, then open it again"),
    doubt("+QMTPUB: {n},{id},2", "the broker did not confirm this message, and may have it; look at AT+CSQ and at the connection before you send it again"),
    notice("+QMTSTAT: {n},2", "the broker did not answer the ping; look at the signal, then open the connection again"),
    // SIMCom: `+CIPOPEN: 0,2`
    notice("+CIPOPEN: {n},1", NO_DATA),
    notice("+CIPOPEN: {n},2", "the modem's network is not open; AT+NETOPEN first, and wait for +NETOPEN: 0"),
    notice("+CIPOPEN: {n},4", SLOT),
    notice("+CIPOPEN: {n},8", BUSY),
    notice("+CIPOPEN: {n},10", SILENT),
    notice("+CIPOPEN: {n},11", NO_NAME),
    harmless("+CIPCLOSE: {n},4", "the connection was closed already; go on"),
    notice("+IPCLOSE: {n},1", CLOSED),
    notice("+CIPEVENT: NETWORK CLOSED UNEXPECTEDLY", NO_DATA),
    notice("+HTTPACTION: {n},602", "the modem has no room for this answer; ask for less, or read it in parts"),
    notice("+HTTPACTION: {n},604", BUSY),
    notice("+HTTPACTION: {n},703", BUSY),
    doubt("+HTTPACTION: {n},704", POST_SILENT),
    doubt("+HTTPACTION: {n},705", POST_SILENT),
    doubt("+HTTPACTION: {n},706", "the connection failed while data were sent or read; look at the signal and the data connection; read back before you send it again"),
    notice("+HTTPACTION: {n},709", NO_DATA),
    notice("+HTTPACTION: {n},713", NO_NAME),
    notice("+HTTPACTION: {n},714", NO_SERVER),
    notice("+HTTPACTION: {n},715", "TLS with the server failed; set the clock (AT+CCLK), the CA, and AT+CSSLCFG=\"enableSNI\",0,1"),
    notice("+CMQTTCONNECT: {n},32", "TLS with the broker failed; set the clock (AT+CCLK), the CA, and AT+CSSLCFG=\"enableSNI\",0,1"),
    notice("Waiting for network... fail", "the modem finds no network; check antenna, SIM and a supply with 2 A; a SIM800 needs 2G, which many countries have ended"),
    notice("Registration rejected, EMM cause", REFUSED),
    notice("+CDNSGIP: 0,", NO_NAME),
    notice("+CGEV: NW {what}DEACT", "the network has ended the data connection; activate it again: AT+CGACT=1,1; if it comes at once, correct the APN"),
    notice("esp_modem_sync failed", "the modem does not answer AT; check PWRKEY, supply, RX and TX, and the baud rate; after a restart of the ESP32 alone it is still in data mode: reset it"),
    notice("+SAPBR 1: DEACT", NO_DATA),
    notice("+SAPBR: 1,3", "the modem has no data connection; set the APN: AT+SAPBR=3,1,\"APN\",\"NAME\", then AT+SAPBR=1,1"),
    notice("STATE: PDP DEACT", "the network has ended the data connection; AT+CIPSHUT, then begin again with the APN"),
    notice("+CPIN: SIM PUK", "three wrong PINs have locked the SIM; give its PUK and a new PIN; ten wrong PUKs destroy it"),
    notice("+CPIN: NOT INSERTED", SIM),
    notice("SIM REMOVED", SIM),
    harmless("NORMAL POWER DOWN", "the modem was switched off; nothing to do; if it comes by itself, check PWRKEY and the supply"),
    notice("OVER-VOLTAGE {what}WN", "the modem's supply is too high; give it 3.4 to 4.4 V"),
    notice("+UUPSDD:", NO_DATA),
    notice("+UUSOCL:", CLOSED),
    notice("AT+CIPSTART{line}ERROR", "the modem refuses to connect; AT+CIPSHUT, the APN, AT+CIICR and AT+CIFSR come first, in this order"),
    // Gammu
    notice("Error opening device, it is locked", "another program has this port, or left its lock; end it, then remove /var/lock/LCK..ttyUSB0 if nothing runs"),
    notice("Error opening device, it is already opened by another app", RIGHTS),
    notice("Error opening device, you don't have the required permission", RIGHTS),
    notice("No response in specified timeout. Probably the phone is not connected", NO_PHONE),
    notice("Error writing to the device", NO_PHONE),
    notice("Security error. Maybe no PIN?", "the SIM wants its PIN; write it into gammu-smsdrc: PIN = NUMBER, or switch it off in a telephone; three wrong ones lock the SIM"),
    notice("No SMSC number given", "the modem has no service centre; run gammu setsmsc 1 +NUMBER, or AT+CSCA=\"+NUMBER\""),
    notice("Failed to get SMSC number from phone", "the modem has no service centre; run gammu setsmsc 1 +NUMBER, or AT+CSCA=\"+NUMBER\""),
    notice("Unknown connection type string", "gammurc has no such connection; write connection = at"),
    notice("Command rejected because device was busy", BUSY),
    notice("Error at init connection", NO_PHONE),
    harmless("GSM_SetFastSMSSending failed", "the modem cannot send several messages in one go, and sends them one by one; nothing to do"),
    harmless("GSM_GetBatteryCharge failed", "the modem has no battery; nothing to do; CheckBattery = 0 stops the question"),
    notice("Error getting security status", "the modem does not say whether it wants a PIN; restart it, and write CheckSecurity = 0 into gammu-smsdrc"),
    notice("Already hit {n} errors", "gammu-smsd gives the modem up for a while and starts it anew; the lines before say why; ResetFrequency helps some"),
    notice("Going to 30 seconds sleep because of too much connection errors", NO_PHONE),
    // u-blox, mbed, ESP-AT
    notice("+USOER:", "the modem's last call on a socket failed; 11 means that it would wait, 22 a wrong value, 107 no connection; see the data connection with AT+CGACT?"),
    notice("AT error -3012", "the modem did not answer, or not as expected; check its serial pins, baud rate and supply, and whether it is ready"),
    notice("ERR CODE:0x01", "the AT firmware refuses the command; 0x0109 means that it does not know it, 0x010b a wrong number of values; see AT+GMR, and its list for that release"),
    notice("+MQTTDISCONNECTED:", "the module lost the broker or did not reach it; check address, port, TLS scheme and login of AT+MQTTUSERCFG"),
    notice("+CWJAP:1", "the module did not get into the Wi-Fi in time; go nearer, and check the name"),
    notice("+CWJAP:2", "the password of the Wi-Fi is wrong; correct it"),
    notice("+CWJAP:3", "the module does not find this Wi-Fi; check its name, and that it has 2.4 GHz"),
    notice("+CWJAP:4", "the module did not get into the Wi-Fi; check the password, and try WPA2 in place of WPA3"),
    notice("busy p...", "the module is still at its last command; wait for its OK before the next; it may lack supply: 3.3 V with 300 mA"),
    notice("busy s...", "the module still sends; wait for SEND OK before the next command"),
    // ModemManager and NetworkManager
    notice("reason: sim-missing", SIM),
    notice("Couldn't check unlock status: SIM not inserted", SIM),
    notice("'sim-missing'", SIM),
    notice("reason: unknown-capabilities", "the modem does not say what it can do; update its firmware, and set its mode with mmcli or qmicli"),
    notice("Serial command timed out", "the modem does not answer this command; wait while it starts; if it stays, restart it, and take its right port"),
    notice("Network registration denied", REFUSED),
    notice("couldn't register in network", "the modem is in no network; check antenna and SIM, and the bands it may use"),
    notice("gsm-apn-failed", "the network refuses this APN; correct it: nmcli connection modify NAME gsm.apn APN"),
    notice("gsm-pin-check-failed", "the PIN is wrong or missing; correct it: nmcli connection modify NAME gsm.pin PIN; three wrong ones lock the SIM"),
    notice("gsm-sim-not-inserted", SIM),
    notice("modem-no-carrier", "the network did not take the data connection; check the APN, the signal and the SIM's contract"),
    notice("modem-init-failed", "the modem did not start; unplug it, wait, and look at journalctl -u ModemManager"),
    notice("No cause information available", "the network gave no reason; correct the APN, and see the contract; on some networks set ip-type=ipv4"),
    harmless("Cannot change modes: only one combination supported", "the modem has one mode of network alone; nothing to do; take allowedmode out of the settings"),
    harmless("couldn't convert SMS part contents", "a stored message cannot be read as text; nothing to do; mmcli -m any --messaging-list-sms shows it"),
    notice("Couldn't get SIM lock status", SIM),
    notice("Failed to find primary AT port", "ModemManager found no port for commands; harmless, if the device is no modem; else unplug it, and see whether usb_modeswitch ran"),
    notice("Failed to find a data port in the modem", "the kernel gives the modem no data port; load qmi_wwan, cdc_mbim or option, and see lsusb -t"),
    notice("timed out {n} consecutive times", "the modem hangs; unplug it and plug it in, look at its supply, and update its firmware"),
    notice("PolicyKit authorization failed", "this user may not use the modem; take sudo, or a rule of polkit for org.freedesktop.ModemManager1.Device.Control"),
    notice("ModemManager1.Error.Core.WrongState", "the modem is not in the state for this; mmcli -m any says which: enable it, unlock its SIM, or wait until it is registered"),
    notice("ModemManager1.Error.Core.InProgress", BUSY),
    notice("ModemManager1.Error.Core.Retry", BUSY),
    harmless("couldn't load list of Own Numbers", "the SIM does not know its own number; nothing to do"),
    harmless("couldn't load Supported", "the modem does not say one of its abilities; nothing to do"),
    notice("couldn't enable the modem", "the modem does not go on; the words behind say why: mostly its SIM or PIN; mmcli -m any shows its state"),
    notice("couldn't connect the modem", "the modem got no data connection; the words behind say why: mostly the APN; mmcli -m any shows its state"),
];
