//! The step after a right password: the code of an authenticator app, or setting one up. A user's own page has the rest.
//!
//! Nothing is kept between the steps. The page sends the password again together with the code.

use super::session::{self, SetCookie, Way};
use crate::done;
use messages::accounts::{audit, domains};
use messages::staff::second_factor::{self, Accepted, State};
use messages::staff::sign_in_rule::{self, SignInRule};
use messages::staff::users::{self, Role, User};
use messages::staff::{login_attempts, sessions};
use messages::{Store, Tx, wording};
use qrcodegen::{QrCode, QrCodeEcc};
use tonic::Code;
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::http::Request;
use web_base::{Problem, Result, Tier};

requests! {
    pub(crate) struct CurrentPassword {
        password: String,
    }

    pub(crate) struct SecondFactorCode {
        /// The app's, or where that is set up already a recovery code.
        code: String,
    }
}

answers! {
    /// What an authenticator app needs.
    pub(crate) struct AuthenticatorSetup {
        /// In base32, for typing.
        secret: String,
        /// The rows of a QR code with the same secret, in which `1` is dark.
        qr_code: Vec<String>,
    }

    #[derive(Default)]
    pub(crate) struct RecoveryCodes {
        /// They are shown this once. A sign-in has them only if it has set up the app.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        #[ts(optional, as = "Option<Vec<String>>")]
        recovery_codes: Vec<String>,
    }

    pub(crate) struct OwnSecondFactor {
        #[serde(flatten)]
        state: State,
        is_required: bool,
    }
}

/// What a user needs besides a right password.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Need {
    Code,
    Setup,
    SingleSignOn,
}

impl Need {
    /// Without an identity provider, as after a change of the configuration, a second factor takes its place.
    pub(super) async fn of(tier: &Tier, user: &User) -> Result<Option<Self>> {
        let is_on = second_factor::state(&tier.store, &user.id).await?.is_on;
        let is_way_back_in = is_on && user.role == Role::Administrator;
        Ok(match sign_in_rule::get(&tier.store, &user.account).await? {
            SignInRule::SingleSignOn if tier.config.oidc.is_some() && !is_way_back_in => {
                Some(Self::SingleSignOn)
            }
            _ if is_on => Some(Self::Code),
            SignInRule::Any => None,
            SignInRule::SecondFactor | SignInRule::SingleSignOn => Some(Self::Setup),
        })
    }

    pub(super) fn refusal(self) -> Problem {
        let (reason, message) = match self {
            Self::Code => ("CODE_NEEDED", "send the code of your authenticator app with the password"),
            Self::Setup => {
                ("SECOND_FACTOR_NEEDED", "this account needs a second factor: set up an authenticator app")
            }
            Self::SingleSignOn => {
                ("SINGLE_SIGN_ON_NEEDED", "this account takes no passwords: use single sign-on")
            }
        };
        Problem::new(Code::Unauthenticated, reason, message)
    }
}

const WRONG_CODE: &str = "this code is wrong or was used already: wait for the next one";

fn guesses_of(user: &User) -> String {
    format!("code {}", user.id)
}

/// Starts the transaction for a code, unless the user must wait after wrong ones.
async fn begin_guess(store: &Store, user: &User) -> Result<Tx> {
    let tx = store.begin().await?;
    // Guesses take turns, so that many at once cannot pass the count.
    tx.exclusively(&guesses_of(user)).await?;
    match login_attempts::failures(&tx, &guesses_of(user)).await?.wait {
        Some(wait) => Err(Problem::too_many("wrong codes", wait)),
        None => Ok(tx),
    }
}

/// Starts the session of a user whose password is right, if all else that the user needs is there.
pub(super) async fn sign_in(
    request: &Request,
    user: &User,
    code: &str,
) -> Result<(SetCookie, RecoveryCodes)> {
    let store = &request.tier.store;
    let mut answer = RecoveryCodes::default();
    let tx = match Need::of(&request.tier, user).await? {
        None => store.begin().await?,
        Some(need @ Need::SingleSignOn) => {
            return Err(
                session::refuse(request, store.begin().await?, user, Way::Password, need.refusal()).await
            );
        }
        Some(need) if code.trim().is_empty() => return Err(need.refusal()),
        Some(need) => {
            let tx = begin_guess(store, user).await?;
            let is_right = if need == Need::Setup {
                answer.recovery_codes = confirm_app(&tx, user, &request.audit_actor(user), code).await?;
                !answer.recovery_codes.is_empty()
            } else {
                use_code(&tx, user, &request.audit_actor(user), code).await?
            };
            if !is_right {
                let wrong = Problem::new(Code::Unauthenticated, "WRONG_CODE", WRONG_CODE);
                return Err(session::refuse(request, tx, user, Way::Password, wrong).await);
            }
            tx
        }
    };
    Ok((session::start_session(request, tx, user, Way::Password).await?, answer))
}

/// The recovery codes; none if the code is wrong.
async fn confirm_app(tx: &Tx, user: &User, actor: &audit::Actor, code: &str) -> Result<Vec<String>> {
    let recovery_codes = second_factor::confirm(tx, &user.id, code).await?;
    login_attempts::count(tx, &guesses_of(user), recovery_codes.is_some()).await?;
    if recovery_codes.is_some() {
        audit::add(tx, actor, "sign-in/second-factor", "", "OK").await?;
    }
    Ok(recovery_codes.unwrap_or_default())
}

async fn use_code(tx: &Tx, user: &User, actor: &audit::Actor, code: &str) -> Result<bool> {
    let accepted = second_factor::use_code(tx, &user.id, code).await?;
    login_attempts::count(tx, &guesses_of(user), accepted.is_some()).await?;
    if accepted == Some(Accepted::RecoveryCode) {
        audit::add(tx, actor, "sign-in/recovery-code", "", "OK").await?;
    }
    Ok(accepted.is_some())
}

/// Gives a user whose password is right a new secret for an app.
pub(super) async fn start_setup(tier: &Tier, user: &User) -> Result<AuthenticatorSetup> {
    if let Some(need @ Need::SingleSignOn) =
        Need::of(tier, user).await?.filter(|_| user.role != Role::Administrator)
    {
        return Err(need.refusal());
    }
    let accounts = domains::accounts(&tier.store).await?;
    let company = accounts.iter().find(|(id, _)| *id == user.account).map_or("", |(_, name)| name);
    let tx = tier.store.begin().await?;
    let secret = second_factor::start(&tx, &user.id).await?;
    tx.commit().await?;
    Ok(AuthenticatorSetup { qr_code: qr_code(&link(company, &user.email, &secret)), secret })
}

/// The link that apps read. Names are cut, so that its QR code stays easy to scan.
fn link(company: &str, email: &str, secret: &str) -> String {
    let encode = |text: &str| {
        let short = format!("{:.60}", text.replace(':', " "));
        form_urlencoded::byte_serialize(short.as_bytes()).collect::<String>().replace('+', "%20")
    };
    let issuer = encode(&format!("Centralita ({company:.40})"));
    format!("otpauth://totp/{issuer}:{}?secret={secret}&issuer={issuer}", encode(email))
}

fn qr_code(text: &str) -> Vec<String> {
    let code =
        QrCode::encode_text(text, QrCodeEcc::Low).expect("the link is far below the limit of a QR code");
    let row = |y| (0..code.size()).map(|x| if code.get_module(x, y) { '1' } else { '0' }).collect();
    (0..code.size()).map(row).collect()
}

pub(crate) async fn get(caller: &Caller, _: Nothing) -> Result<OwnSecondFactor> {
    let state = second_factor::state(caller.store(), &caller.user.id).await?;
    let is_required =
        sign_in_rule::get(caller.store(), &caller.user.account).await? == SignInRule::SecondFactor;
    Ok(OwnSecondFactor { state, is_required })
}

/// It needs the password, so that a stranger at an open desk cannot lock its user out.
pub(crate) async fn start(caller: &Caller, request: CurrentPassword) -> Result<AuthenticatorSetup> {
    let Caller { tier, user, .. } = caller;
    tier.limiter.take(session::PER_USER, &user.email)?;
    if users::verify(&tier.store, &user.account, &user.email, &request.password).await?.is_none() {
        return Err(Problem::wrong(wording!("wrong_current_password", "the current password is wrong")));
    }
    start_setup(tier, user).await
}

/// Commits the count of a wrong code.
async fn refuse(tx: Tx) -> Problem {
    let wrong = Problem::wrong(wording!("wrong_code", "{WRONG_CODE}"));
    tx.commit().await.map_or_else(Problem::from, |()| wrong)
}

/// Ends the user's other sessions, which began without a code.
pub(crate) async fn confirm(caller: &Caller, request: SecondFactorCode) -> Result<RecoveryCodes> {
    let mut tx = begin_guess(caller.store(), &caller.user).await?;
    let recovery_codes = confirm_app(&tx, &caller.user, &caller.audit_actor(), &request.code).await?;
    if recovery_codes.is_empty() {
        return Err(refuse(tx).await);
    }
    sessions::end_others(&mut tx, &caller.user.id, &caller.session.id).await?;
    tx.commit().await?;
    Ok(RecoveryCodes { recovery_codes })
}

/// Starts a change that a code of the present second factor allows.
async fn begin_with_code(caller: &Caller, code: &str) -> Result<Tx> {
    let tx = begin_guess(caller.store(), &caller.user).await?;
    if second_factor::state(&tx, &caller.user.id).await?.is_on
        && use_code(&tx, &caller.user, &caller.audit_actor(), code).await?
    {
        return Ok(tx);
    }
    Err(refuse(tx).await)
}

pub(crate) async fn renew_recovery_codes(
    caller: &Caller,
    request: SecondFactorCode,
) -> Result<RecoveryCodes> {
    let tx = begin_with_code(caller, &request.code).await?;
    let recovery_codes = second_factor::renew_recovery_codes(&tx, &caller.user.id).await?;
    tx.commit().await?;
    Ok(RecoveryCodes { recovery_codes })
}

/// Where a second factor is required, the next sign-in sets up a new one.
pub(crate) async fn remove(caller: &Caller, request: SecondFactorCode) -> Result<Nothing> {
    let tx = begin_with_code(caller, &request.code).await?;
    second_factor::remove(&tx, &caller.user.id).await?;
    done(tx).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_keeps_its_parts_apart_with_any_names() {
        let expected = "otpauth://totp/Centralita%20%28A%26B%20%20S.L.%29:ana%2Bx%40example.com\
            ?secret=ABC&issuer=Centralita%20%28A%26B%20%20S.L.%29";
        assert_eq!(link("A&B: S.L.", "ana+x@example.com", "ABC"), expected);
        let longest = link(&"😀".repeat(256), &"😀".repeat(256), &"A".repeat(32));
        assert!(qr_code(&longest).len() <= 177);
    }
}
