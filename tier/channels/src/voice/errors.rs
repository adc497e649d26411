//! The rejections of an outgoing call: SIP's statuses (RFC 3261, section 21), and the codes that Twilio adds in
//! `X-Twilio-Error` (<https://www.twilio.com/docs/api/errors>).

use outside::{Cause, ErrorRow, ErrorTable};

/// PBXs ban an address that keeps trying a wrong password.
const PASSWORD_PAUSE_MS: i64 = 30_000;

/// A carrier's code is looked up before the status. Any other rejection fails that call alone.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "SIP PBXs and trunks",
    rows: &[
        ErrorRow::new(&["401", "407"], Cause::Credentials, "The user or the password is wrong or missing.")
            .pause_ms(PASSWORD_PAUSE_MS),
        ErrorRow::new(&["402"], Cause::PaymentRequired, "The account has no credit."),
        ErrorRow::new(
            &["403"],
            Cause::CallRefused,
            "The call is forbidden. Three rejections in a row turn health red.",
        ),
        ErrorRow::new(
            &["404", "410", "484", "485", "604"],
            Cause::CallRefused,
            "The number does not exist, or is not in the format that the PBX wants.",
        ),
        ErrorRow::new(
            &["415", "488", "606"],
            Cause::NoCommonCodec,
            "The offered codecs or their encryption are not accepted.",
        ),
        ErrorRow::new(
            &["421"],
            Cause::PbxRefuses,
            "The PBX requires a SIP extension. PRACK is offered only by a line that carries audio.",
        ),
        ErrorRow::new(&["500", "502", "504"], Cause::PbxDown, "The PBX, or the one behind it, has failed."),
        ErrorRow::new(&["503"], Cause::CallLimit, "The PBX is overloaded, or a limit of calls is reached."),
        ErrorRow::new(
            &["32001", "32012"],
            Cause::CallLimit,
            "Twilio: the limit of calls per second is reached.",
        ),
        ErrorRow::new(&["32005"], Cause::Restricted, "Twilio has disabled calls for the account."),
        ErrorRow::new(
            &["32100"],
            Cause::UnverifiedRecipient,
            "Twilio: a trial account calls only verified numbers.",
        ),
        ErrorRow::new(&["32101"], Cause::CallRefused, "Twilio: the number is not in E.164 format."),
        ErrorRow::new(
            &["32200", "32201"],
            Cause::NotAllowed,
            "Twilio: the trunk has no authentication set up, or our address is not in its access list.",
        ),
        ErrorRow::new(&["32202"], Cause::Credentials, "Twilio: the user or the password is wrong.")
            .pause_ms(PASSWORD_PAUSE_MS),
        ErrorRow::new(&["32203"], Cause::CallRefused, "Twilio blocks calls to this number."),
        ErrorRow::new(
            &["32204", "32206"],
            Cause::UnverifiedSender,
            "Twilio: our number is not a valid, verified caller ID.",
        ),
        ErrorRow::new(
            &["32205"],
            Cause::BlockedCountry,
            "Twilio: the geographic permissions exclude this country.",
        ),
        ErrorRow::new(&["32208", "32209"], Cause::Encryption, "Twilio: the trunk requires SRTP or TLS."),
    ],
};
