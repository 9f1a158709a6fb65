//! Causes of what a cellular modem refuses.

use super::{Known, cause, known};

const OZEKI: &str = "http://www.ozekisms.com/p_2385-ozeki-sms-sending-error-page.html";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["CME_SIM_NOT_INSERTED"], "the modem looks for a SIM at its start alone", &[
        cause("the card is in the wrong way round", "turn it", "some holders take it in two positions; restart the modem afterwards",
            "https://github.com/stephaneAG/SIM800L/issues/2"),
        cause("another SIM does not help either", "the same SIM in another board", "a contact of the holder is bad: solder it again",
            "https://github.com/Xinyuan-LilyGO/LilyGo-T-Call-SIM800/issues/190"),
    ]),
    known(&["CME_SIM_FAILURE", "CME_SIM_BUSY"], "the contacts are dirty, or the card is broken", &[
        cause("it comes after power-up, and then \"+CPIN: READY\"", "", "harmless: ask AT+CPIN? until it says READY, then go on",
            "https://github.com/Xinyuan-LilyGO/LilyGo-Modem-Series/issues/79"),
    ]),
    known(&["CME_NO_NETWORK"], "there is no cell that this modem and SIM can use", &[
        cause("the modem hears nothing", "AT+CSQ says 99,99", "connect the antenna, at the socket named MAIN",
            "https://github.com/Xinyuan-LilyGO/T-SIM7600X/issues/126"),
        cause("a telephone has a network here", "AT+COPS=?", "the operator needs LTE-M, NB-IoT or the band of this modem: ask, or set them",
            "https://github.com/Xinyuan-LilyGO/LilyGO-T-SIM7000G/issues/148"),
    ]),
    known(&["CME_NOT_ALLOWED"], "the modem is not ready, or the data connection is not there", &[
        cause("AT+CIPCLOSE or CIPSHUT with nothing open", "", "go on: there was nothing to close", "https://github.com/vshymanskyy/TinyGSM/issues/466").seen_in(&["cipclose", "cipshut"]),
        cause("there is no data connection yet", "AT+CREG? and AT+CGATT? say 1", "wait for the network, then set the APN and activate it: AT+CGACT=1,1", "https://github.com/arduino-libraries/MKRNB/issues/20")
            .seen_in(&["+cgact", "+cgatt", "+ciicr", "+cipstart", "+sapbr", "+httpaction", "+usocr", "+upsda"]).perhaps(),
    ]),
    known(&["CME_NOT_FOUND"], "", &[
        cause("the operator that was asked for is not in reach", "AT+COPS=?", "let the modem choose: AT+COPS=0; check antenna and bands",
            "https://github.com/u-blox/ubxlib/issues/188").seen_in(&["cops"]),
    ]),
    known(&["CME_INCORRECT_PARAMETERS"], "", &[
        cause("a text stands without quotes", "", "put it in plain double quotes, as in AT+CGDCONT=1,\"IP\",\"apn\"",
            "https://www3.ozekisms.com/p_2385-sms-using-gsm-modems-problem-with-at-cmgs-command-cms-error.html"),
    ]),
    known(&["CMS_SHORT_MESSAGE_TRANSFER_REJECTED@1"], "the contract of this SIM has no messages", &[
        cause("the SIM is one for devices", "the plan of the SIM", "choose a plan with messages, or send data",
            "https://forum.vodafone.co.uk/t5/V-by-Vodafone/Can-t-send-SMS-messages-using-a-GSM-GPRS-module/m-p/2663976"),
    ]),
    known(&["CMS_INVALID_PDU_PARAMETER"], "", &[
        cause("each PDU is refused, whatever is in it", "", "the length in AT+CMGS leaves out the bytes of the service centre at the beginning",
            "http://www.esato.com/archive/t.php/t-74665"),
    ]),
    known(&["CMS_UNKNOWN"], "credit, service centre or contract", &[
        cause("the service centre is missing or another operator's", "AT+CSCA?", "set it with AT+CSCA, with + and the country", OZEKI),
        cause("the SIM has no credit left", "send one from a telephone", "load it", OZEKI),
        cause("the message was written to the SIM just before", "AT+CMGR", "wait for OK before AT+CMSS, or send with AT+CMGS",
            "https://stackoverflow.com/questions/19614635/how-to-send-sms-with-gsm-click-modem"),
    ]),
];
