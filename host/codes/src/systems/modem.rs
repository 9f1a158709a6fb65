//! A cellular modem: the number after `+CME ERROR:`, and after `+CMS ERROR:`, which answers commands for SMS.
//!
//! Below 256 the two have numbers of their own for different things: those of `+CMS ERROR:` are in the context [`SMS`]. From 102 on
//! a `+CME ERROR:` is the network's reason to refuse, plus 100: 127 is cause 27, a wrong APN.
//!
//! Without `AT+CMEE=1` a modem says `ERROR` and no number. Numbers above 500 are each maker's own, and unknown here.
//!
//! Worked example: a tracker sends a message, and the modem answers `+CMS ERROR: 38`. The network failed after it had the message,
//! which may arrive: `modem:38@1`, maybe applied. `+CME ERROR: 30` to the same board says that it has no network, and nothing
//! was sent: it waits until `AT+CEREG?` answers 1 or 5.
//!
//! Trap: after three wrong PINs a SIM locks itself, after ten wrong PUKs for ever. 16 says stop, and means it.

use crate::rows::*;

contexts! {
    /// Context: after `+CMS ERROR:`, of a short message.
    SMS = 1, "after +CMS ERROR";
}

const MM: Client = Client::MODEM_MANAGER;
const GAMMU: Client = Client::GAMMU;

/// A PIN or a key is missing. To send the same command again is harmless, to try keys is not.
#[track_caller]
const fn locked(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::UNAUTHENTICATED, message)
}

/// The network refuses this device, here or everywhere, until an operator changes that.
#[track_caller]
const fn barred(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::PERMISSION_DENIED, message).origin(Origin::SERVER)
}

/// The network refuses for now.
#[track_caller]
const fn later(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).origin(Origin::SERVER).effect(Effect::NOT_APPLIED).advice(Advice::BACKOFF)
}

/// Modem and network do not understand each other. Another cell may have other software, so that a later try can do.
#[track_caller]
const fn misread(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    later(native, name, Kind::PROTOCOL, message)
}

/// The data connection is over, and with it the address and what ran over it. The modem is still in the network.
#[track_caller]
const fn ended(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::CLOSED, message).origin(Origin::SERVER).lost(Lost::LINK)
}

/// The network has forgotten the device.
#[track_caller]
const fn forgotten(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::SESSION_EXPIRED, message).origin(Origin::SERVER)
}

/// Of a short message, which was not sent.
#[track_caller]
const fn sms(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).context(SMS).origin(Origin::SERVER).effect(Effect::NOT_APPLIED)
}

/// Of a short message that the network had when it failed.
#[track_caller]
const fn in_doubt(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    sms(native, name, kind, message).effect(Effect::MAYBE_APPLIED).advice(Advice::BACKOFF)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    // Kinds that mean "stop" by themselves are tried again here: what a modem calls a failure ends with its restart.
    row(0, "CME_PHONE_FAILURE", Kind::UNKNOWN, "the modem failed and does not say how; try again, then restart it with AT+CFUN=1,1")
        .advice(Advice::BACKOFF)
        .prints(&[(MM, "Phone failure")]),
    row(1, "CME_NO_CONNECTION", Kind::UNAVAILABLE, "the adapter does not reach the telephone; check what connects them, then send it again")
        .prints(&[(MM, "No connection to phone")]),
    sms(1, "CMS_UNASSIGNED_NUMBER", Kind::NOT_FOUND, "nobody has this number; correct it")
        .prints(&[(GAMMU, "Unassigned (unallocated) number")]),
    row(2, "CME_LINK_RESERVED", Kind::BUSY, "another program uses the link to the telephone; wait until it is done")
        .prints(&[(MM, "Phone-adaptor link reserved")]),
    row(3, "CME_NOT_ALLOWED", Kind::FAILED_PRECONDITION, "the modem does not allow it in this state, as while it starts; wait for the SIM and the network, then send it again")
        .advice(Advice::BACKOFF)
        .prints(&[(MM, "Operation not allowed")]),
    row(4, "CME_NOT_SUPPORTED", Kind::UNSUPPORTED, "the modem does not know this command or value; see its manual, and the version of its firmware")
        .prints(&[(MM, "Operation not supported")]),
    locked(5, "CME_PH_SIM_PIN", "the modem is locked to its first SIM; put that one in, or give the code of the lock")
        .prints(&[(MM, "PH-SIM PIN required")]),
    locked(6, "CME_PH_FSIM_PIN", "the modem wants its very first SIM; put that one in, or give the code")
        .prints(&[(MM, "PH-FSIM PIN required")]),
    locked(7, "CME_PH_FSIM_PUK", "the lock to the very first SIM is blocked; ask the seller of the modem for its unblocking code")
        .prints(&[(MM, "PH-FSIM PUK required")]),
    sms(8, "CMS_OPERATOR_DETERMINED_BARRING", Kind::PERMISSION_DENIED, "the operator does not let this SIM send messages; ask the operator, and see whether it has credit")
        .prints(&[(GAMMU, "Operator determined barring")]),
    row(10, "CME_SIM_NOT_INSERTED", Kind::NOT_FOUND, "the modem sees no SIM; put one in the right way round, then restart the modem")
        .advice(Advice::FIX_CONFIG).severity(Severity::ERROR)
        .prints(&[(MM, "SIM not inserted")]),
    sms(10, "CMS_CALL_BARRED", Kind::PERMISSION_DENIED, "messages to this number are barred; see AT+CLCK, and ask the operator")
        .prints(&[(GAMMU, "Call barred")]),
    locked(11, "CME_SIM_PIN", "the SIM wants its PIN; give it with AT+CPIN, or switch the PIN off")
        .prints(&[(MM, "SIM PIN required")]),
    locked(12, "CME_SIM_PUK", "the SIM is blocked after three wrong PINs; give the PUK with a new PIN, and never guess it")
        .prints(&[(MM, "SIM PUK required")]),
    row(13, "CME_SIM_FAILURE", Kind::IO, "the SIM does not answer as it should; restart the modem, then try its contacts and another SIM")
        .advice(Advice::BACKOFF).origin(Origin::HOST)
        .prints(&[(MM, "SIM failure")]),
    row(14, "CME_SIM_BUSY", Kind::BUSY, "the SIM is at work, as after power-up; send it again in a second")
        .prints(&[(MM, "SIM busy")]),
    row(15, "CME_SIM_WRONG", Kind::FAILED_PRECONDITION, "this SIM does not fit the modem or its lock; put another one in").advice(Advice::FIX_CONFIG)
        .prints(&[(MM, "SIM wrong")]),
    // A loop would use up the tries that are left.
    row(16, "CME_INCORRECT_PASSWORD", Kind::UNAUTHENTICATED, "the PIN or password is wrong; do not send it again, for a third wrong PIN blocks the SIM")
        .advice(Advice::STOP)
        .prints(&[(MM, "Incorrect password")]),
    locked(17, "CME_SIM_PIN2", "the command wants the second PIN; give it with AT+CPIN2 or as the maker says")
        .prints(&[(MM, "SIM PIN2 required")]),
    locked(18, "CME_SIM_PUK2", "the second PIN is blocked; give PUK2 with a new one, and never guess it")
        .prints(&[(MM, "SIM PUK2 required")]),
    row(20, "CME_MEMORY_FULL", Kind::EXHAUSTED, "the memory of modem or SIM is full; delete entries, then send it again").advice(Advice::FIX_REQUEST)
        .prints(&[(MM, "Memory full")]),
    row(21, "CME_INVALID_INDEX", Kind::OUT_OF_RANGE, "there is no such place in this memory; ask for its size")
        .prints(&[(MM, "Invalid index")]),
    sms(21, "CMS_SHORT_MESSAGE_TRANSFER_REJECTED", Kind::PERMISSION_DENIED, "the network refuses this message without a reason; check the service centre with AT+CSCA, and the credit")
        .prints(&[(GAMMU, "Short message transfer rejected")]),
    row(22, "CME_NOT_FOUND", Kind::NOT_FOUND, "there is no such entry; look at what is stored")
        .prints(&[(MM, "Not found")]),
    row(23, "CME_MEMORY_FAILURE", Kind::IO, "the memory of modem or SIM failed; read back, then restart the modem").advice(Advice::BACKOFF).origin(Origin::STORAGE)
        .prints(&[(MM, "Memory failure")]),
    row(24, "CME_TEXT_TOO_LONG", Kind::TOO_LARGE, "a text is longer than the modem takes; shorten it")
        .prints(&[(MM, "Text string too long")]),
    row(25, "CME_INVALID_CHARS", Kind::INVALID_ARGUMENT, "a text has characters outside of the set in use; replace them, or change it with AT+CSCS")
        .prints(&[(MM, "Invalid characters in text string")]),
    row(26, "CME_DIAL_STRING_TOO_LONG", Kind::TOO_LARGE, "the number to dial is too long; correct it")
        .prints(&[(MM, "Dial string too long")]),
    row(27, "CME_DIAL_STRING_INVALID", Kind::INVALID_ARGUMENT, "the number to dial has characters that no number has; correct it")
        .prints(&[(MM, "Invalid characters in dial string")]),
    sms(27, "CMS_DESTINATION_OUT_OF_SERVICE", Kind::UNAVAILABLE, "the receiver cannot be reached; send it again later")
        .prints(&[(GAMMU, "Destination out of service")]),
    sms(28, "CMS_UNIDENTIFIED_SUBSCRIBER", Kind::UNAUTHENTICATED, "the network does not know this SIM; see whether it is activated and may be used here")
        .prints(&[(GAMMU, "Unidentified subscriber")]),
    sms(29, "CMS_FACILITY_REJECTED", Kind::UNSUPPORTED, "the network does not do what the message asks for; send a plain one")
        .prints(&[(GAMMU, "Facility rejected")]),
    row(30, "CME_NO_NETWORK", Kind::UNAVAILABLE, "the modem is in no network, and nothing was sent; wait until AT+CEREG? says 1 or 5, and check the antenna")
        .origin(Origin::TRANSPORT)
        .prints(&[(MM, "No network service")]),
    sms(30, "CMS_UNKNOWN_SUBSCRIBER", Kind::UNAUTHENTICATED, "the home network does not know this SIM; ask the operator whether it is active")
        .prints(&[(GAMMU, "Unknown subscriber")]),
    row(31, "CME_NETWORK_TIMEOUT", Kind::TIMEOUT, "the network did not answer in time; ask for the state, then send it again").origin(Origin::TRANSPORT)
        .prints(&[(MM, "Network timeout")]),
    barred(32, "CME_NETWORK_NOT_ALLOWED", "the network takes emergency calls alone from this SIM; see whether it is active, and may roam")
        .prints(&[(MM, "Network not allowed - emergency calls only")]),
    sms(38, "CMS_NETWORK_OUT_OF_ORDER", Kind::UNAVAILABLE, "the network failed and the message may have gone out; wait some minutes, and expect it twice if you repeat it")
        .effect(Effect::MAYBE_APPLIED)
        .prints(&[(GAMMU, "Network out of order")]),
    locked(40, "CME_NETWORK_PIN", "the modem is locked to one network; take a SIM of that, or give the code of the lock")
        .prints(&[(MM, "Network personalization PIN required")]),
    locked(41, "CME_NETWORK_PUK", "the lock to one network is blocked; ask the operator who sold the modem for the key")
        .prints(&[(MM, "Network personalization PUK required")]),
    in_doubt(41, "CMS_TEMPORARY_FAILURE", Kind::UNAVAILABLE, "the network failed for a moment, and the message may have gone out; send it again if twice does no harm")
        .prints(&[(GAMMU, "Temporary failure")]),
    locked(42, "CME_NETWORK_SUBSET_PIN", "the modem is locked to some SIMs of a network; take one of them, or give the code")
        .prints(&[(MM, "Network subset personalization PIN required")]),
    sms(42, "CMS_CONGESTION", Kind::THROTTLED, "the network has too much to do; send it again later, more slowly")
        .prints(&[(GAMMU, "Congestion")]),
    locked(43, "CME_NETWORK_SUBSET_PUK", "the lock to some SIMs of a network is blocked; ask who sold the modem")
        .prints(&[(MM, "Network subset personalization PUK required")]),
    locked(44, "CME_SERVICE_PIN", "the modem is locked to a service provider; take a SIM of theirs, or give the code")
        .prints(&[(MM, "Service provider personalization PIN required")]),
    locked(45, "CME_SERVICE_PUK", "the lock to a service provider is blocked; ask the provider for the key")
        .prints(&[(MM, "Service provider personalization PUK required")]),
    locked(46, "CME_CORP_PIN", "the modem is locked to a company's SIMs; take one of them, or give the code")
        .prints(&[(MM, "Corporate personalization PIN required")]),
    locked(47, "CME_CORP_PUK", "the lock to a company's SIMs is blocked; ask the company for the key")
        .prints(&[(MM, "Corporate personalization PUK required")]),
    sms(47, "CMS_RESOURCES_UNAVAILABLE", Kind::EXHAUSTED, "the network lacks what the message needs; send it again later")
        .prints(&[(GAMMU, "Resources unavailable, unspecified")]),
    locked(48, "CME_HIDDEN_KEY_REQUIRED", "hidden entries of the phone book want their key; give it, or leave them out")
        .prints(&[(MM, "Hidden key required")]),
    row(49, "CME_EAP_METHOD_NOT_SUPPORTED", Kind::UNSUPPORTED, "modem or SIM does not know this way to log in; take another EAP method")
        .prints(&[(MM, "EAP method not supported")]),
    row(50, "CME_INCORRECT_PARAMETERS", Kind::INVALID_ARGUMENT, "a parameter of the command is wrong; see what AT+...=? allows")
        .prints(&[(MM, "Incorrect parameters")]),
    sms(50, "CMS_FACILITY_NOT_SUBSCRIBED", Kind::PERMISSION_DENIED, "messages are no part of this SIM's contract; change the contract, or use data")
        .prints(&[(GAMMU, "Requested facility not subscribed")]),
    row(51, "CME_COMMAND_DISABLED", Kind::UNSUPPORTED, "the modem knows the command, which is switched off; see the settings of its firmware")
        .prints(&[(MM, "Command disabled")]),
    row(52, "CME_COMMAND_ABORTED", Kind::CANCELLED, "the command was stopped before it was done, as by a byte that came too early; wait for OK before the next one")
        .prints(&[(MM, "Command aborted")]),
    row(53, "CME_NOT_ATTACHED_RESTRICTED", Kind::FAILED_PRECONDITION, "the modem is out of the network since its radio is restricted; switch it on with AT+CFUN=1")
        .prints(&[(MM, "Not attached] restricted")]),
    row(54, "CME_NOT_ALLOWED_EMERGENCY_ONLY", Kind::PERMISSION_DENIED, "the modem may make emergency calls alone; see SIM, PIN and contract")
        .prints(&[(MM, "Not allowed] emergency only")]),
    row(55, "CME_NOT_ALLOWED_RESTRICTED", Kind::FAILED_PRECONDITION, "the modem's functions are restricted; set AT+CFUN=1, then send it again")
        .prints(&[(MM, "Not allowed] restricted")]),
    row(56, "CME_FIXED_DIAL_NUMBER_ONLY", Kind::PERMISSION_DENIED, "the SIM calls a fixed list of numbers alone; add this one, or switch the list off with PIN2")
        .prints(&[(MM, "Fixed dial number only")]),
    row(57, "CME_TEMPORARILY_OUT_OF_SERVICE", Kind::BUSY, "the modem is busy with something that excludes this; send it again when that is over")
        .prints(&[(MM, "Temporarily out of service")]),
    row(58, "CME_LANGUAGE_OR_ALPHABET_NOT_SUPPORTED", Kind::UNSUPPORTED, "the modem does not know this language or alphabet; take another one")
        .prints(&[(MM, "Language or alphabet not supported")]),
    row(59, "CME_UNEXPECTED_DATA_VALUE", Kind::INVALID_ARGUMENT, "a value is not what the command expects; correct it")
        .prints(&[(MM, "Unexpected data value")]),
    row(60, "CME_SYSTEM_FAILURE", Kind::INTERNAL, "the software of the modem failed; read back, restart it, and update its firmware if it stays").advice(Advice::BACKOFF)
        .prints(&[(MM, "System failure")]),
    row(61, "CME_DATA_MISSING", Kind::INVALID_ARGUMENT, "the command lacks a value; add it")
        .prints(&[(MM, "Data missing")]),
    barred(62, "CME_CALL_BARRED", "calls of this kind are barred; see AT+CLCK, and ask the operator")
        .prints(&[(MM, "Call barred")]),
    later(63, "CME_MESSAGE_WAITING_INDICATION_SUBSCRIPTION_FAILURE", Kind::UNKNOWN, "the network will not tell of waiting messages; ask again later, or look for them yourself")
        .prints(&[(MM, "Message waiting indication subscription failure")]),
    sms(69, "CMS_FACILITY_NOT_IMPLEMENTED", Kind::UNSUPPORTED, "the network does not know this kind of message; send a plain one")
        .prints(&[(GAMMU, "Requested facility not implemented")]),
    sms(81, "CMS_INVALID_TRANSFER_REFERENCE", Kind::PROTOCOL, "the network does not know the transfer that the modem speaks of; send the message again").advice(Advice::BACKOFF)
        .prints(&[(GAMMU, "Invalid short message transfer reference value")]),
    sms(95, "CMS_INVALID_MESSAGE", Kind::INVALID_ARGUMENT, "the network does not take the message as it is; check length and coding of its PDU")
        .prints(&[(GAMMU, "Invalid message, unspecified")]),
    sms(96, "CMS_INVALID_MANDATORY_INFORMATION", Kind::INVALID_ARGUMENT, "a part that each message must have is wrong; check the PDU, and the service centre with AT+CSCA")
        .prints(&[(GAMMU, "Invalid mandatory information")]),
    sms(97, "CMS_MESSAGE_TYPE_NOT_IMPLEMENTED", Kind::UNSUPPORTED, "the network does not know this type of message; check the first byte of the PDU")
        .prints(&[(GAMMU, "Message type non-existent or not implemented")]),
    sms(98, "CMS_MESSAGE_NOT_COMPATIBLE_WITH_STATE", Kind::OUT_OF_SEQUENCE, "a message came out of turn; wait for the answer to the one before, then send it again").advice(Advice::BACKOFF)
        .prints(&[(GAMMU, "Message not compatible with short message protocol state")]),
    sms(99, "CMS_INFORMATION_ELEMENT_NOT_IMPLEMENTED", Kind::UNSUPPORTED, "the network does not know a part of the message; leave it out")
        .prints(&[(GAMMU, "Information element non-existent or not implemented")]),
    row(100, "CME_UNKNOWN", Kind::UNKNOWN, "the modem gives no reason; ask AT+CEER, read back, then try again").advice(Advice::BACKOFF)
        .prints(&[(MM, "Unknown error")]),
    // From here on what the network says, plus 100: TS 24.008, 24.301 and 24.501.
    barred(102, "CME_IMSI_UNKNOWN_IN_HSS", "the home network does not know this SIM; have it activated, then restart the modem")
        .prints(&[(MM, "IMSI unknown in HLR/HSS")]),
    barred(103, "CME_ILLEGAL_UE", "the network does not accept this SIM's login; see whether it is active, then restart the modem")
        .prints(&[(MM, "Illegal MS/UE")]),
    forgotten(104, "CME_IMSI_UNKNOWN_IN_VLR", "the visited network has forgotten this SIM; register again")
        .prints(&[(MM, "IMSI unknown in VLR")]),
    barred(105, "CME_IMEI_NOT_ACCEPTED", "the network does not accept the number of this modem; ask the operator whether its IMEI is barred or has to be registered")
        .prints(&[(MM, "IMEI not accepted")]),
    barred(106, "CME_ILLEGAL_ME", "the network does not accept this modem; ask the operator, and see whether the type is certified there")
        .prints(&[(MM, "Illegal ME")]),
    barred(107, "CME_PS_SERVICES_NOT_ALLOWED", "this SIM may not use data; change its contract, then restart the modem")
        .prints(&[(MM, "PS services not allowed")]),
    barred(108, "CME_PS_AND_NON_PS_SERVICES_NOT_ALLOWED", "this SIM may use neither data nor calls; ask the operator, then restart the modem")
        .prints(&[(MM, "PS and non-PS services not allowed")]),
    forgotten(109, "CME_UE_IDENTITY_NOT_DERIVED_FROM_NETWORK", "the network no longer knows who this is; attach again")
        .prints(&[(MM, "UE identity not derived from network")]),
    forgotten(110, "CME_IMPLICITLY_DETACHED", "the network has not heard of the modem for too long and took it out; attach again")
        .prints(&[(MM, "Implicitly detached")]),
    barred(111, "CME_PLMN_NOT_ALLOWED", "this SIM may not use this network; choose another with AT+COPS=0, or allow roaming")
        .prints(&[(MM, "PLMN not allowed")]),
    sms(111, "CMS_PROTOCOL_ERROR", Kind::PROTOCOL, "the network could not read the message, and says no more; check the PDU").advice(Advice::FIX_REQUEST)
        .prints(&[(GAMMU, "Protocol error, unspecified")]),
    barred(112, "CME_AREA_NOT_ALLOWED", "this SIM may not use the network in this area; wait for another cell, or ask the operator")
        .prints(&[(MM, "Location/tracking area not allowed")]),
    barred(113, "CME_ROAMING_NOT_ALLOWED_IN_AREA", "this SIM may not roam in this area; allow roaming, or choose another network")
        .prints(&[(MM, "Roaming not allowed in this location/tracking area")]),
    barred(114, "CME_PS_SERVICES_NOT_ALLOWED_IN_PLMN", "this SIM may not use data in this network; choose another with AT+COPS, or allow roaming")
        .prints(&[(MM, "PS services not allowed in PLMN")]),
    later(115, "CME_NO_CELLS_IN_AREA", Kind::UNAVAILABLE, "no cell here is open to this SIM; wait while the modem looks for others")
        .prints(&[(MM, "No cells in location/tracking area")]),
    later(116, "CME_MSC_TEMPORARILY_NOT_REACHABLE", Kind::UNAVAILABLE, "the exchange for calls cannot be reached; register again later")
        .prints(&[(MM, "MSC temporarily not reachable")]),
    later(117, "CME_NETWORK_FAILURE_ATTACH", Kind::UNAVAILABLE, "the network failed while the modem attached; attach again later")
        .prints(&[(MM, "Network failure (attach)")]),
    row(118, "CME_CS_DOMAIN_UNAVAILABLE", Kind::UNSUPPORTED, "this network has data and no calls of the old kind; use VoLTE, or data alone").origin(Origin::SERVER)
        .prints(&[(MM, "CS domain unavailable")]),
    row(119, "CME_ESM_FAILURE", Kind::INVALID_ARGUMENT, "the data connection that belongs to the attach was refused; check APN, user name and type with AT+CGDCONT")
        .advice(Advice::FIX_CONFIG).origin(Origin::SERVER)
        .prints(&[(MM, "ESM failure")]),
    later(122, "CME_CONGESTION", Kind::THROTTLED, "the network has more to do than it can; wait some minutes, a random time more on each device")
        .prints(&[(MM, "Congestion")]),
    row(124, "CME_MBMS_BEARER_CAPABILITIES_INSUFFICIENT_FOR_SERVICE", Kind::UNSUPPORTED, "the connection is too narrow for this broadcast; ask for a better one")
        .prints(&[(MM, "MBMS bearer capabilities insufficient for service")]),
    barred(125, "CME_NOT_AUTHORIZED_FOR_CSG", "the cell is for a closed group; choose another one, or join the group")
        .prints(&[(MM, "Not authorized for CSG")]),
    later(126, "CME_INSUFFICIENT_RESOURCES", Kind::EXHAUSTED, "the network has no room for this connection; activate it again later")
        .prints(&[(MM, "Insufficient resources")]),
    row(127, "CME_MISSING_OR_UNKNOWN_APN", Kind::NOT_FOUND, "the network does not know this APN; set the one of the SIM's contract with AT+CGDCONT")
        .advice(Advice::FIX_CONFIG).severity(Severity::ERROR).origin(Origin::SERVER)
        .prints(&[(MM, "Missing or unknown APN")]),
    in_doubt(127, "CMS_INTERWORKING", Kind::UNKNOWN, "another network on the way failed without a reason, and the message may have gone out; wait before you repeat it")
        .prints(&[(GAMMU, "Interworking, unspecified")]),
    row(128, "CME_UNKNOWN_PDP_ADDRESS_OR_TYPE", Kind::INVALID_ARGUMENT, "the network does not give this type or address; set IP or IPV4V6 with AT+CGDCONT").origin(Origin::SERVER)
        .prints(&[(MM, "Unknown PDP address or type")]),
    sms(128, "CMS_TELEMATIC_INTERWORKING_NOT_SUPPORTED", Kind::UNSUPPORTED, "the centre passes nothing on to fax or mail; set the protocol identifier to 0")
        .prints(&[(GAMMU, "Telematic interworking not supported")]),
    row(129, "CME_USER_AUTHENTICATION_FAILED", Kind::UNAUTHENTICATED, "the network refuses user name or password of the APN; correct them").origin(Origin::SERVER)
        .prints(&[(MM, "User authentication failed")]),
    sms(129, "CMS_TYPE_0_NOT_SUPPORTED", Kind::UNSUPPORTED, "the centre sends no silent messages; send a plain one")
        .prints(&[(GAMMU, "Short message Type 0 not supported")]),
    later(130, "CME_ACTIVATION_REJECTED_BY_GGSN_OR_GW", Kind::UNKNOWN, "the gateway to the APN refuses without a reason; try again later, and check the APN and its login")
        .prints(&[(MM, "Activation rejected by GGSN or GW")]),
    sms(130, "CMS_CANNOT_REPLACE", Kind::FAILED_PRECONDITION, "the message to replace is no longer at the centre; send a new one")
        .prints(&[(GAMMU, "Cannot replace short message")]),
    later(131, "CME_ACTIVATION_REJECTED_UNSPECIFIED", Kind::UNKNOWN, "the network refuses the data connection without a reason; try again later, and check the APN")
        .prints(&[(MM, "Activation rejected (unspecified)")]),
    row(132, "CME_SERVICE_OPTION_NOT_SUPPORTED", Kind::UNSUPPORTED, "the network does not have this service; do without, or choose another network").origin(Origin::SERVER)
        .prints(&[(MM, "Service option not supported")]),
    barred(133, "CME_SERVICE_OPTION_NOT_SUBSCRIBED", "the service or APN is no part of this SIM's contract; change the contract, or the APN")
        .prints(&[(MM, "Requested service option not subscribed")]),
    later(134, "CME_SERVICE_OPTION_OUT_OF_ORDER", Kind::UNAVAILABLE, "the network cannot give this service now; ask again later")
        .prints(&[(MM, "Service option temporarily out of order")]),
    later(135, "CME_NSAPI_OR_PTI_ALREADY_IN_USE", Kind::BUSY, "the network still has an older connection of this number; deactivate it, wait, then activate again")
        .prints(&[(MM, "NSAPI/PTI already in use")]),
    ended(136, "CME_REGULAR_DEACTIVATION", "the data connection was ended in the regular way; activate it again if you need it").severity(Severity::INFO)
        .prints(&[(MM, "Regular deactivation")]),
    row(137, "CME_QOS_NOT_ACCEPTED", Kind::UNSUPPORTED, "the network does not give this quality of service; ask for less, or leave it out").advice(Advice::FIX_REQUEST).origin(Origin::SERVER)
        .prints(&[(MM, "QoS not accepted")]),
    row(138, "CME_CALL_CANNOT_BE_IDENTIFIED", Kind::NOT_FOUND, "the network does not find the call; see AT+CLCC, perhaps it is over").origin(Origin::SERVER)
        .prints(&[(MM, "Call cannot be identified")]),
    later(139, "CME_CS_SERVICE_TEMPORARILY_UNAVAILABLE", Kind::UNAVAILABLE, "calls and messages do not go now; wait some minutes, data may still work")
        .prints(&[(MM, "CS service temporarily unavailable")]),
    row(140, "CME_FEATURE_NOT_SUPPORTED", Kind::UNSUPPORTED, "the network lacks this feature; do without").origin(Origin::SERVER)
        .prints(&[(MM, "Feature not supported")]),
    row(141, "CME_SEMANTIC_ERROR_IN_TFT_OPERATION", Kind::INVALID_ARGUMENT, "the change of the traffic filters makes no sense; correct AT+CGTFT")
        .prints(&[(MM, "Semantic error in TFT operation")]),
    row(142, "CME_SYNTACTICAL_ERROR_IN_TFT_OPERATION", Kind::INVALID_ARGUMENT, "the change of the traffic filters has a wrong form; correct AT+CGTFT")
        .prints(&[(MM, "Syntactical error in TFT operation")]),
    ended(143, "CME_UNKNOWN_PDP_CONTEXT", "the network no longer has this data connection; activate it again")
        .prints(&[(MM, "Unknown PDP context")]),
    sms(143, "CMS_PID_ERROR", Kind::INVALID_ARGUMENT, "the protocol identifier of the message is wrong; set it to 0")
        .prints(&[(GAMMU, "Unspecified TP-PID error")]),
    row(144, "CME_SEMANTIC_ERRORS_IN_PACKET_FILTER", Kind::INVALID_ARGUMENT, "a packet filter makes no sense; correct AT+CGTFT")
        .prints(&[(MM, "Semantic error in packet filter")]),
    sms(144, "CMS_DATA_CODING_SCHEME_NOT_SUPPORTED", Kind::UNSUPPORTED, "the centre does not know this alphabet; send it as GSM 7 bit or UCS-2")
        .prints(&[(GAMMU, "Data coding scheme (alphabet) not supported")]),
    row(145, "CME_SYNTACTICAL_ERROR_IN_PACKET_FILTER", Kind::INVALID_ARGUMENT, "a packet filter has a wrong form; correct AT+CGTFT")
        .prints(&[(MM, "Syntactical error in packet filter")]),
    sms(145, "CMS_MESSAGE_CLASS_NOT_SUPPORTED", Kind::UNSUPPORTED, "the centre does not know this class of message; leave the class out")
        .prints(&[(GAMMU, "Message class not supported")]),
    row(146, "CME_PDP_CONTEXT_WITHOUT_TFT_ALREADY_ACTIVATED", Kind::ALREADY_EXISTS, "a connection without a filter is there, and only one may be; use it, or set a filter")
        .prints(&[(MM, "PDP context without TFT already activated")]),
    later(147, "CME_MULTICAST_GROUP_MEMBERSHIP_TIMEOUT", Kind::TIMEOUT, "the group was not joined in time; join again")
        .prints(&[(MM, "Multicast group membership timeout")]),
    row(148, "CME_GPRS_UNKNOWN", Kind::UNKNOWN, "the data connection failed without a reason; see AT+CGACT?, then activate it again").advice(Advice::BACKOFF).origin(Origin::SERVER)
        .prints(&[(MM, "Unspecified GPRS error")]),
    row(149, "CME_PDP_AUTH_FAILURE", Kind::UNAUTHENTICATED, "the login to the APN failed; correct user name, password and PAP or CHAP").origin(Origin::SERVER)
        .prints(&[(MM, "PDP authentication failure")]),
    row(150, "CME_INVALID_MOBILE_CLASS", Kind::INVALID_ARGUMENT, "the modem has no such class; see AT+CGCLASS=?")
        .prints(&[(MM, "Invalid mobile class")]),
    row(151, "CME_LAST_PDN_DISCONNECTION_NOT_ALLOWED_LEGACY", Kind::FAILED_PRECONDITION, "the last data connection of LTE cannot be ended alone, says an older modem; detach with AT+CGATT=0")
        .prints(&[(MM, "Last PDN disconnection not allowed (legacy)")]),
    sms(159, "CMS_DCS_ERROR", Kind::INVALID_ARGUMENT, "the coding scheme of the message is wrong; correct it")
        .prints(&[(GAMMU, "Unspecified TP-DCS error")]),
    sms(160, "CMS_COMMAND_CANNOT_BE_ACTIONED", Kind::FAILED_PRECONDITION, "the centre cannot do what the command asks of a message; perhaps it is delivered already")
        .prints(&[(GAMMU, "Command cannot be actioned")]),
    sms(161, "CMS_COMMAND_UNSUPPORTED", Kind::UNSUPPORTED, "the centre takes no such command; do without")
        .prints(&[(GAMMU, "Command unsupported")]),
    row(171, "CME_LAST_PDN_DISCONNECTION_NOT_ALLOWED", Kind::FAILED_PRECONDITION, "the last data connection of LTE cannot be ended alone; detach with AT+CGATT=0")
        .prints(&[(MM, "Last PDN disconnection not allowed")]),
    misread(172, "CME_SEMANTICALLY_INCORRECT_MESSAGE", "what the modem sent makes no sense to the network; try again, then update the modem")
        .prints(&[(MM, "Semantically incorrect message")]),
    misread(173, "CME_INVALID_MANDATORY_INFORMATION", "the network misses something that it must be told; try again, then check APN and type")
        .prints(&[(MM, "Invalid mandatory information")]),
    misread(174, "CME_MESSAGE_TYPE_NOT_IMPLEMENTED", "the network does not know what the modem asks; try again, then update the modem")
        .prints(&[(MM, "Message type not implemented")]),
    misread(175, "CME_CONDITIONAL_IE_ERROR", "a part of the modem's message is missing or out of place; try again, then update the modem")
        .prints(&[(MM, "Conditional IE error")]),
    sms(175, "CMS_COMMAND_ERROR", Kind::INVALID_ARGUMENT, "the centre refuses the command, and says no more; correct it")
        .prints(&[(GAMMU, "Unspecified TP-Command error")]),
    misread(176, "CME_UNSPECIFIED_PROTOCOL_ERROR", "modem and network do not understand each other; try again, then restart the modem")
        .prints(&[(MM, "Unspecified protocol error")]),
    sms(176, "CMS_TPDU_NOT_SUPPORTED", Kind::UNSUPPORTED, "the centre does not know this form of message; check the PDU")
        .prints(&[(GAMMU, "TPDU not supported")]),
    barred(177, "CME_OPERATOR_DETERMINED_BARRING", "the operator bars data for this SIM; see whether it is paid, and ask the operator")
        .prints(&[(MM, "Operator determined barring")]),
    row(178, "CME_MAXIMUM_NUMBER_OF_BEARERS_REACHED", Kind::QUOTA_EXCEEDED, "the modem has as many data connections as it may have; end one").advice(Advice::FIX_REQUEST).origin(Origin::SERVER)
        .prints(&[(MM, "Maximum number of PDP/bearer contexts reached")]),
    row(179, "CME_REQUESTED_APN_NOT_SUPPORTED", Kind::UNSUPPORTED, "this APN does not go with this network and radio; take another APN, or another radio").origin(Origin::SERVER)
        .prints(&[(MM, "Requested APN not supported")]),
    row(180, "CME_REQUEST_REJECTED_BCM_VIOLATION", Kind::FAILED_PRECONDITION, "the network alone may add connections here; use the one that is there").origin(Origin::SERVER)
        .prints(&[(MM, "Rejected BCM violation")]),
    row(181, "CME_UNSUPPORTED_QCI_OR_5QI_VALUE", Kind::UNSUPPORTED, "the network does not know this class of quality; leave it out").advice(Advice::FIX_REQUEST).origin(Origin::SERVER)
        .prints(&[(MM, "Unsupported QCI/5QI value")]),
    later(182, "CME_USER_DATA_VIA_CONTROL_PLANE_CONGESTED", Kind::THROTTLED, "too many devices send small data here; wait, then send it again")
        .prints(&[(MM, "User data via control plane congested")]),
    row(183, "CME_SMS_PROVIDED_VIA_GPRS_IN_ROUTING_AREA", Kind::UNSUPPORTED, "messages go over the data network here; set AT+CGSMS to that").origin(Origin::SERVER)
        .prints(&[(MM, "SMS provided via GPRS in routing area")]),
    misread(184, "CME_INVALID_PTI_VALUE", "the network does not know the transaction that the modem names; try again")
        .prints(&[(MM, "Invalid PTI value")]),
    ended(185, "CME_NO_BEARER_ACTIVATED", "the network has no data connection of this modem; activate one")
        .prints(&[(MM, "No bearer activated")]),
    misread(186, "CME_MESSAGE_NOT_COMPATIBLE_WITH_PROTOCOL_STATE", "the modem's message came out of turn; wait a moment, then try again")
        .prints(&[(MM, "Message not compatible with protocol state")]),
    later(187, "CME_RECOVERY_ON_TIMER_EXPIRY", Kind::TIMEOUT, "an answer between modem and network did not come in time; try again")
        .prints(&[(MM, "Recovery on timer expiry")]),
    misread(188, "CME_INVALID_TRANSACTION_ID_VALUE", "the modem used a wrong number for its transaction; try again, then restart it")
        .prints(&[(MM, "Invalid transaction ID value")]),
    barred(189, "CME_SERVICE_OPTION_NOT_AUTHORIZED_IN_PLMN", "this SIM may not use this service in this network; choose another network, or change the contract")
        .prints(&[(MM, "Service option not authorized in PLMN")]),
    later(190, "CME_NETWORK_FAILURE_ACTIVATION", Kind::UNAVAILABLE, "the network failed while it made the data connection; activate it again later")
        .prints(&[(MM, "Network failure (activation)")]),
    ended(191, "CME_REACTIVATION_REQUESTED", "the network wants the data connection to be made again; activate it again now")
        .prints(&[(MM, "Reactivation requested")]),
    row(192, "CME_IPV4_ONLY_ALLOWED", Kind::UNSUPPORTED, "this APN gives IPv4 alone; set the type IP with AT+CGDCONT").origin(Origin::SERVER)
        .prints(&[(MM, "IPv4 only allowed")]),
    sms(192, "CMS_SC_BUSY", Kind::THROTTLED, "the centre is busy; send it again later")
        .prints(&[(GAMMU, "SC busy")]),
    row(193, "CME_IPV6_ONLY_ALLOWED", Kind::UNSUPPORTED, "this APN gives IPv6 alone; set the type IPV6 with AT+CGDCONT").origin(Origin::SERVER)
        .prints(&[(MM, "IPv6 only allowed")]),
    sms(193, "CMS_NO_SC_SUBSCRIPTION", Kind::PERMISSION_DENIED, "this SIM may not use this centre; set that of its operator with AT+CSCA")
        .prints(&[(GAMMU, "No SC subscription")]),
    row(194, "CME_SINGLE_ADDRESS_BEARERS_ONLY_ALLOWED", Kind::UNSUPPORTED, "this APN gives IPv4 or IPv6, not both in one; take one, and a second connection for the other").origin(Origin::SERVER)
        .prints(&[(MM, "Single address bearers only allowed")]),
    in_doubt(194, "CMS_SC_SYSTEM_FAILURE", Kind::INTERNAL, "the centre failed, and may have the message; wait before you repeat it")
        .prints(&[(GAMMU, "SC system failure")]),
    later(195, "CME_COLLISION_WITH_NETWORK_INITIATED_REQUEST", Kind::BUSY, "the network changed the same connection at the same time; look at its state, then ask again")
        .prints(&[(MM, "Collision with network initiated request")]),
    sms(195, "CMS_INVALID_SME_ADDRESS", Kind::INVALID_ARGUMENT, "the centre does not take this number; write it with + and the country")
        .prints(&[(GAMMU, "Invalid SME address")]),
    row(196, "CME_IPV4V6_ONLY_ALLOWED", Kind::UNSUPPORTED, "this APN gives IPv4 and IPv6 together alone; set the type IPV4V6 with AT+CGDCONT").origin(Origin::SERVER)
        .prints(&[(MM, "IPv4v6 only allowed")]),
    sms(196, "CMS_DESTINATION_SME_BARRED", Kind::PERMISSION_DENIED, "the centre sends nothing to this number; ask the operator")
        .prints(&[(GAMMU, "Destination SME barred")]),
    row(197, "CME_NON_IP_ONLY_ALLOWED", Kind::UNSUPPORTED, "this APN carries no IP; set the type Non-IP with AT+CGDCONT, or take another APN").origin(Origin::SERVER)
        .prints(&[(MM, "Non-IP only allowed")]),
    // The centre has this very message from an earlier try, whose answer was lost.
    sms(197, "CMS_DUPLICATE", Kind::ALREADY_EXISTS, "the centre has this message already; go on, it was sent").effect(Effect::APPLIED).advice(Advice::NONE)
        .prints(&[(GAMMU, "SM Rejected-Duplicate SM")]),
    row(198, "CME_BEARER_HANDLING_UNSUPPORTED", Kind::UNSUPPORTED, "the network does not do this with a connection; make a new one").origin(Origin::SERVER)
        .prints(&[(MM, "Bearer handling unsupported")]),
    sms(198, "CMS_VPF_NOT_SUPPORTED", Kind::UNSUPPORTED, "the centre does not know this form of a validity period; take the relative one")
        .prints(&[(GAMMU, "TP-VPF not supported")]),
    row(199, "CME_APN_RESTRICTION_INCOMPATIBLE", Kind::FAILED_PRECONDITION, "this APN may not be open beside the one that is; end that first").origin(Origin::SERVER)
        .prints(&[(MM, "APN restriction incompatible")]),
    sms(199, "CMS_VP_NOT_SUPPORTED", Kind::UNSUPPORTED, "the centre knows no validity periods; leave it out")
        .prints(&[(GAMMU, "TP-VP not supported")]),
    row(200, "CME_MULTIPLE_ACCESS_TO_PDN_CONNECTION_NOT_ALLOWED", Kind::ALREADY_EXISTS, "the data connection is open over another radio, and only one may be; end that one first").origin(Origin::SERVER)
        .prints(&[(MM, "Multiple access to PDN connection not allowed")]),
    later(201, "CME_ESM_INFORMATION_NOT_RECEIVED", Kind::TIMEOUT, "the modem did not tell APN and login in time; attach again")
        .prints(&[(MM, "ESM information not received")]),
    ended(202, "CME_PDN_CONNECTION_NONEXISTENT", "the network has no such data connection any more; make it again")
        .prints(&[(MM, "PDN connection nonexistent")]),
    row(203, "CME_MULTIPLE_PDN_CONNECTION_SAME_APN_NOT_ALLOWED", Kind::ALREADY_EXISTS, "a connection to this APN is open, and a second one is not allowed; use the first").origin(Origin::SERVER)
        .prints(&[(MM, "Multiple PDN connection to same APN not allowed")]),
    later(204, "CME_SEVERE_NETWORK_FAILURE", Kind::UNAVAILABLE, "the network has a severe failure; choose another one, or wait long").severity(Severity::ERROR)
        .prints(&[(MM, "Severe network failure")]),
    later(205, "CME_INSUFFICIENT_RESOURCES_FOR_SLICE_AND_DNN", Kind::EXHAUSTED, "the slice has no room for this data network; try again later")
        .prints(&[(MM, "Insufficient resources for slice and DNN")]),
    row(206, "CME_UNSUPPORTED_SSC_MODE", Kind::UNSUPPORTED, "the network does not keep sessions in this way; ask for another SSC mode").advice(Advice::FIX_REQUEST).origin(Origin::SERVER)
        .prints(&[(MM, "Unsupported SSC mode")]),
    later(207, "CME_INSUFFICIENT_RESOURCES_FOR_SLICE", Kind::EXHAUSTED, "the slice is full; try again later, or take another slice")
        .prints(&[(MM, "Insufficient resources for slice")]),
    misread(208, "CME_MESSAGE_TYPE_NOT_COMPATIBLE_WITH_PROTOCOL_STATE", "this type of message came out of turn; wait a moment, then try again")
        .prints(&[(MM, "Message type not compatible with protocol state")]),
    sms(208, "CMS_SIM_STORAGE_FULL", Kind::EXHAUSTED, "the receiver's SIM has no room for messages; delete some there").advice(Advice::BACKOFF)
        .prints(&[(GAMMU, "SIM SMS storage full")]),
    misread(209, "CME_IE_NOT_IMPLEMENTED", "the network does not know a part of the modem's message; try again, then update the modem")
        .prints(&[(MM, "IE not implemented")]),
    sms(209, "CMS_NO_STORAGE_IN_SIM", Kind::UNSUPPORTED, "the receiver's SIM stores no messages; store them in the telephone")
        .prints(&[(GAMMU, "No SMS storage capability in SIM")]),
    barred(210, "CME_N1_MODE_NOT_ALLOWED", "this SIM may not use the 5G core here; use LTE")
        .prints(&[(MM, "N1 mode not allowed")]),
    sms(210, "CMS_ERROR_IN_MS", Kind::UNKNOWN, "the receiving telephone failed; send it again later").advice(Advice::BACKOFF)
        .prints(&[(GAMMU, "Error in MS")]),
    barred(211, "CME_RESTRICTED_SERVICE_AREA", "this SIM has no service in this area; go elsewhere, or ask the operator")
        .prints(&[(MM, "Restricted service area")]),
    sms(211, "CMS_MEMORY_CAPACITY_EXCEEDED", Kind::EXHAUSTED, "the receiver has no room for messages; send it again later")
        .prints(&[(GAMMU, "Memory Capacity Exceede")]),
    later(212, "CME_LADN_UNAVAILABLE", Kind::UNAVAILABLE, "the local data network is not to be had here; connect again where it is")
        .prints(&[(MM, "LADN unavailable")]),
    sms(212, "CMS_SIM_TOOLKIT_BUSY", Kind::BUSY, "the receiver's SIM is at work; send it again in a moment")
        .prints(&[(GAMMU, "SIM Application Toolkit Busy")]),
    row(213, "CME_MISSING_OR_UNKNOWN_DNN_IN_SLICE", Kind::NOT_FOUND, "the slice has no such data network; correct its name, the APN").advice(Advice::FIX_CONFIG).origin(Origin::SERVER)
        .prints(&[(MM, "Missing or unknown DNN in slice")]),
    sms(213, "CMS_SIM_DATA_DOWNLOAD_ERROR", Kind::UNKNOWN, "the receiver's SIM refuses the data for it; check them").advice(Advice::FIX_REQUEST),
    later(214, "CME_NGKSI_ALREADY_IN_USE", Kind::BUSY, "the number of the security keys is in use; try again")
        .prints(&[(MM, "ngKSI already in use")]),
    later(215, "CME_PAYLOAD_NOT_FORWARDED", Kind::UNAVAILABLE, "the network did not pass the data on; send them again later")
        .prints(&[(MM, "Payload not forwarded")]),
    barred(216, "CME_NON_3GPP_ACCESS_TO_5GCN_NOT_ALLOWED", "this SIM may not come in over Wi-Fi; use the radio")
        .prints(&[(MM, "Non-3GPP access to 5GCN not allowed")]),
    barred(217, "CME_SERVING_NETWORK_NOT_AUTHORIZED", "this network may not serve this SIM; choose another one")
        .prints(&[(MM, "Serving network not authorized")]),
    row(218, "CME_DNN_NOT_SUPPORTED_IN_SLICE", Kind::UNSUPPORTED, "the data network is no part of this slice, or of the contract; change one of them").origin(Origin::SERVER)
        .prints(&[(MM, "DNN not supported in slice")]),
    later(219, "CME_INSUFFICIENT_USER_PLANE_RESOURCES_FOR_PDU_SESSION", Kind::EXHAUSTED, "the radio has no room for this session; try again later")
        .prints(&[(MM, "Insufficient user plane resources for PDU session")]),
    later(220, "CME_OUT_OF_LADN_SERVICE_AREA", Kind::UNAVAILABLE, "the modem has left the area of the local data network; connect again when it is back")
        .prints(&[(MM, "Out of LADN service area")]),
    misread(221, "CME_PTI_MISMATCH", "the answer does not belong to what the modem asked; try again")
        .prints(&[(MM, "PTI mismatch")]),
    row(222, "CME_MAX_DATA_RATE_FOR_USER_PLANE_INTEGRITY_TOO_LOW", Kind::UNSUPPORTED, "the modem is too slow to protect the data as the network wants it; take another slice, or another modem").origin(Origin::SERVER)
        .prints(&[(MM, "Max data rate for user plane integrity too low")]),
    row(223, "CME_SEMANTIC_ERROR_IN_QOS_OPERATION", Kind::INVALID_ARGUMENT, "the change of the quality rules makes no sense; correct it")
        .prints(&[(MM, "Semantic error in QoS operation")]),
    row(224, "CME_SYNTACTICAL_ERROR_IN_QOS_OPERATION", Kind::INVALID_ARGUMENT, "the change of the quality rules has a wrong form; correct it")
        .prints(&[(MM, "Syntactical error in QoS operation")]),
    misread(225, "CME_INVALID_MAPPED_EPS_BEARER_IDENTITY", "the number that the session has in LTE is wrong; make the session again")
        .prints(&[(MM, "Invalid mapped EPS bearer identity")]),
    later(226, "CME_REDIRECTION_TO_5GCN_REQUIRED", Kind::UNAVAILABLE, "the network sends the modem to its 5G core; wait until it is there")
        .prints(&[(MM, "Redirection to 5GCN required")]),
    later(227, "CME_REDIRECTION_TO_EPC_REQUIRED", Kind::UNAVAILABLE, "the network sends the modem to LTE; wait until it is there")
        .prints(&[(MM, "Redirection to EPC required")]),
    later(228, "CME_TEMPORARILY_UNAUTHORIZED_FOR_SNPN", Kind::PERMISSION_DENIED, "this private network does not let the modem in for now; try again later")
        .prints(&[(MM, "Temporarily unauthorized for SNPN")]),
    barred(229, "CME_PERMANENTLY_UNAUTHORIZED_FOR_SNPN", "this private network does not let the modem in; ask who runs it")
        .prints(&[(MM, "Permanently unauthorized for SNPN")]),
    row(230, "CME_ETHERNET_ONLY_ALLOWED", Kind::UNSUPPORTED, "this APN carries Ethernet alone; set that type with AT+CGDCONT").origin(Origin::SERVER)
        .prints(&[(MM, "Ethernet only allowed")]),
    barred(231, "CME_UNAUTHORIZED_FOR_CAG", "the cell is for a closed group of 5G; choose another one, or join the group")
        .prints(&[(MM, "Unauthorized for CAG")]),
    barred(232, "CME_NO_NETWORK_SLICES_AVAILABLE", "the network has no slice for this SIM; ask the operator")
        .prints(&[(MM, "No network slices available")]),
    barred(233, "CME_WIRELINE_ACCESS_AREA_NOT_ALLOWED", "this line may not be used from here; ask the operator")
        .prints(&[(MM, "Wireline access area not allowed")]),
    in_doubt(255, "CMS_UNSPECIFIED", Kind::UNKNOWN, "the message failed without a reason, and may have gone out; wait before you repeat it")
        .prints(&[(GAMMU, "Unspecified error cause")]),
    // From here on `+CMS ERROR:` alone.
    row(300, "CMS_ME_FAILURE", Kind::UNKNOWN, "the modem failed with a message, and does not say how; see what is stored, then restart the modem").advice(Advice::BACKOFF)
        .prints(&[(MM, "ME failure")]),
    row(301, "CMS_SMS_SERVICE_RESERVED", Kind::BUSY, "another program uses the messages of this modem; wait until it is done")
        .prints(&[(MM, "SMS service reserved")]),
    row(302, "CMS_NOT_ALLOWED", Kind::FAILED_PRECONDITION, "the modem does not allow this with messages now, as while it starts; wait, then send it again").advice(Advice::BACKOFF)
        .prints(&[(MM, "Operation not allowed")]),
    row(303, "CMS_NOT_SUPPORTED", Kind::UNSUPPORTED, "the modem cannot do this with messages; see its manual")
        .prints(&[(MM, "Operation not supported")]),
    row(304, "CMS_INVALID_PDU_PARAMETER", Kind::INVALID_ARGUMENT, "the PDU and its length do not fit; count the bytes without the service centre's")
        .prints(&[(MM, "Invalid PDU mode parameter")]),
    row(305, "CMS_INVALID_TEXT_PARAMETER", Kind::INVALID_ARGUMENT, "a parameter of text mode is wrong, or the text is too long; check AT+CMGF, AT+CSMP and AT+CSCS")
        .prints(&[(MM, "Invalid text mode parameter")]),
    row(310, "CMS_SIM_NOT_INSERTED", Kind::NOT_FOUND, "there is no SIM to send messages with; put one in, then restart the modem").advice(Advice::FIX_CONFIG).severity(Severity::ERROR)
        .prints(&[(MM, "SIM not inserted")]),
    locked(311, "CMS_SIM_PIN", "messages want the PIN of the SIM first; give it with AT+CPIN")
        .prints(&[(MM, "SIM PIN required")]),
    locked(312, "CMS_PH_SIM_PIN", "the modem sends messages with its first SIM alone; put that one in, or give the code of the lock")
        .prints(&[(MM, "PH-SIM PIN required")]),
    row(313, "CMS_SIM_FAILURE", Kind::IO, "the SIM failed while a message was handled; read back, then restart the modem").advice(Advice::BACKOFF).origin(Origin::HOST)
        .prints(&[(MM, "SIM failure")]),
    row(314, "CMS_SIM_BUSY", Kind::BUSY, "the SIM is not ready for messages, as after power-up; send it again in some seconds")
        .prints(&[(MM, "SIM busy")]),
    row(315, "CMS_SIM_WRONG", Kind::FAILED_PRECONDITION, "no messages go with this SIM in this modem; put another one in").advice(Advice::FIX_CONFIG)
        .prints(&[(MM, "SIM wrong")]),
    locked(316, "CMS_SIM_PUK", "no messages go while the SIM is blocked; give the PUK with a new PIN, and never guess it")
        .prints(&[(MM, "SIM PUK required")]),
    locked(317, "CMS_SIM_PIN2", "this with messages wants the second PIN; give it")
        .prints(&[(MM, "SIM PIN2 required")]),
    locked(318, "CMS_SIM_PUK2", "this with messages wants PUK2, since the second PIN is blocked; never guess it")
        .prints(&[(MM, "SIM PUK2 required")]),
    row(320, "CMS_MEMORY_FAILURE", Kind::IO, "the memory for messages failed; read back, then restart the modem").advice(Advice::BACKOFF).origin(Origin::STORAGE)
        .prints(&[(MM, "Memory failure")]),
    row(321, "CMS_INVALID_INDEX", Kind::OUT_OF_RANGE, "no message has this index; list them with AT+CMGL")
        .prints(&[(MM, "Invalid index")]),
    row(322, "CMS_MEMORY_FULL", Kind::EXHAUSTED, "there is no room for messages, and new ones do not come in; delete some with AT+CMGD").advice(Advice::FIX_REQUEST)
        .prints(&[(MM, "Memory full")]),
    row(330, "CMS_SMSC_ADDRESS_UNKNOWN", Kind::NOT_FOUND, "the modem has no number of a service centre; set that of the operator with AT+CSCA").advice(Advice::FIX_CONFIG).severity(Severity::ERROR)
        .prints(&[(MM, "SMSC address unknown")]),
    row(331, "CMS_NO_NETWORK", Kind::UNAVAILABLE, "the modem is in no network, and the message was not sent; wait until AT+CREG? says 1 or 5").origin(Origin::TRANSPORT)
        .prints(&[(MM, "No network")]),
    row(332, "CMS_NETWORK_TIMEOUT", Kind::TIMEOUT, "the network did not answer in time, and the message may have gone out; wait before you repeat it").origin(Origin::TRANSPORT)
        .prints(&[(MM, "Network timeout")]),
    row(340, "CMS_NO_CNMA_ACK_EXPECTED", Kind::OUT_OF_SEQUENCE, "no message waits for AT+CNMA; go on without").advice(Advice::NONE).severity(Severity::INFO)
        .prints(&[(MM, "No CNMA acknowledgement expected")]),
    row(500, "CMS_UNKNOWN", Kind::UNKNOWN, "the modem gives no reason, and the message may have gone out; check credit, network and AT+CSCA before you repeat it").advice(Advice::BACKOFF)
        .prints(&[(MM, "Unknown")]),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 42,
    name: "modem",
    system: "modem",
    space: "numbers",
    doc: "The number that a cellular modem says after `+CME ERROR:` and `+CMS ERROR:`.",
    decl: DomainDecl {
        source: "3GPP TS 27.007 9.2, 27.005 3.2.5, 24.011 E.2, 23.040 9.2.3.22, by ModemManager 1.20.4 and Gammu 1.42.0",
        origin: Origin::HOST,
        rows: ROWS,
        ranges: &[(
            512..=i32::MAX,
            "numbers above 511 are each modem maker's own, and no public list has them; find it in the maker's manual of AT \
             commands; look at signal, credit and AT+CSCA? before you send a message again",
        )],
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
