//! The variables `AWS_…`, with the names and the order that Amazon's own libraries use. Nothing here makes a request.

use super::source::{Source, Token};
use crate::{Error, Result};
use access::http;
use rusty_s3::{Credentials, UrlStyle};
use std::collections::BTreeMap;

const INSTANCE_METADATA: &str = "http://169.254.169.254";
const ECS_AGENT: &str = "169.254.170.2";
/// The agents of ECS and of EKS Pod Identity. They run on the machine itself, so a token may go there without TLS.
const CONTAINER_AGENTS: [&str; 3] = [ECS_AGENT, "169.254.170.23", "[fd00:ec2::23]"];

pub(super) struct Environment(BTreeMap<String, String>);

impl Environment {
    pub(super) fn of_process() -> Self {
        let all = std::env::vars_os()
            .filter_map(|(name, value)| name.into_string().ok().zip(value.into_string().ok()));
        Self(all.filter(|(name, _)| name.starts_with("AWS_")).collect())
    }

    /// An empty variable counts as absent.
    fn get(&self, name: &str) -> Option<String> {
        self.0.get(name).map(|value| value.trim().to_owned()).filter(|value| !value.is_empty())
    }

    fn first_of(&self, names: &[&str]) -> Option<String> {
        names.iter().find_map(|name| self.get(name))
    }

    /// Two variables that only work together. Half a pair must not fall through to another identity.
    fn pair(&self, first: &str, second: &str) -> Result<Option<(String, String)>> {
        match (self.get(first), self.get(second)) {
            (Some(_), None) => {
                Err(Error::invalid(format!("{first} is set, so store_files also needs {second}")))
            }
            (None, Some(_)) => {
                Err(Error::invalid(format!("{second} is set, so store_files also needs {first}")))
            }
            (first, second) => Ok(first.zip(second)),
        }
    }

    fn region(&self) -> String {
        self.first_of(&["AWS_REGION", "AWS_DEFAULT_REGION"]).unwrap_or_else(|| "us-east-1".to_owned())
    }

    fn endpoint(&self) -> Option<String> {
        self.first_of(&["AWS_ENDPOINT", "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"])
    }

    fn amazon_domain(&self) -> &'static str {
        if self.region().starts_with("cn-") { ".amazonaws.com.cn" } else { ".amazonaws.com" }
    }

    fn amazon_address(&self, service: &str) -> String {
        format!("https://{service}.{}{}", self.region(), self.amazon_domain())
    }

    pub(super) fn bucket(&self, name: &str) -> Result<rusty_s3::Bucket> {
        let endpoint = self.endpoint();
        // A certificate's wildcard covers no name with dots.
        let style =
            if endpoint.is_some() || name.contains('.') { UrlStyle::Path } else { UrlStyle::VirtualHost };
        let wrong = || {
            Error::invalid("AWS_ENDPOINT looks like https://s3.example.com, and AWS_REGION like eu-south-2")
        };
        let endpoint = endpoint.unwrap_or_else(|| self.amazon_address("s3")).parse().map_err(|_| wrong())?;
        rusty_s3::Bucket::new(endpoint, style, name.to_owned(), self.region()).map_err(|_| wrong())
    }

    /// The first source of credentials that is configured.
    pub(super) fn source(&self) -> Result<Source> {
        for find in [Self::access_key, Self::web_identity, Self::container, Self::instance] {
            if let Some(source) = find(self)? {
                return Ok(source);
            }
        }
        Err(Error::invalid(
            "store_files needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or a role: see docs/operate/bucket.md",
        ))
    }

    fn access_key(&self) -> Result<Option<Source>> {
        let Some((key, secret)) = self.pair("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")? else {
            return Ok(None);
        };
        Ok(Some(Source::Fixed(match self.get("AWS_SESSION_TOKEN") {
            Some(token) => Credentials::new_with_token(key, secret, token),
            None => Credentials::new(key, secret),
        })))
    }

    fn web_identity(&self) -> Result<Option<Source>> {
        let Some((role, file)) = self.pair("AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE")? else {
            return Ok(None);
        };
        let address = self.first_of(&["AWS_ENDPOINT_URL_STS", "AWS_ENDPOINT_URL"]);
        let address = address.unwrap_or_else(|| self.amazon_address("sts"));
        if http::check(&address).is_err() {
            return Err(Error::invalid("AWS_ENDPOINT_URL_STS looks like https://sts.example.com"));
        }
        let session_name = self.get("AWS_ROLE_SESSION_NAME").unwrap_or_else(|| "centralita".to_owned());
        Ok(Some(Source::WebIdentity { address, role, session_name, token: Token::File(file) }))
    }

    fn container(&self) -> Result<Option<Source>> {
        let path = self.get("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI");
        let at_ecs = path.map(|path| format!("http://{ECS_AGENT}/{}", path.trim_start_matches('/')));
        let Some(address) = at_ecs.or_else(|| self.get("AWS_CONTAINER_CREDENTIALS_FULL_URI")) else {
            return Ok(None);
        };
        if !CONTAINER_AGENTS.contains(&host(&address).as_str()) && http::check(&address).is_err() {
            return Err(Error::invalid(
                "AWS_CONTAINER_CREDENTIALS_FULL_URI needs https://, unless it is on loopback or the agent of ECS or EKS",
            ));
        }
        let file = self.get("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE").map(Token::File);
        let token = file.or_else(|| self.get("AWS_CONTAINER_AUTHORIZATION_TOKEN").map(Token::Text));
        Ok(Some(Source::Container { address, token }))
    }

    fn instance(&self) -> Result<Option<Source>> {
        if self.get("AWS_EC2_METADATA_DISABLED").is_some_and(|value| value.eq_ignore_ascii_case("true")) {
            return Ok(None);
        }
        // Only Amazon accepts an instance's role. With another server, the operator has forgotten the key.
        let is_amazon =
            self.endpoint().is_none_or(|endpoint| host(&endpoint).ends_with(self.amazon_domain()));
        let address = match self.get("AWS_EC2_METADATA_SERVICE_ENDPOINT") {
            Some(address) => address.trim_end_matches('/').to_owned(),
            None if is_amazon => INSTANCE_METADATA.to_owned(),
            None => return Ok(None),
        };
        if http::target(&address).is_err() {
            return Err(Error::invalid("AWS_EC2_METADATA_SERVICE_ENDPOINT looks like http://HOST"));
        }
        Ok(Some(Source::Instance { address }))
    }
}

/// Empty for a malformed address.
fn host(address: &str) -> String {
    http::target(address).unwrap_or_default().host().unwrap_or_default().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The chosen address as text, or the refusal. No client exists here, so nothing is contacted.
    fn chosen(variables: &str) -> String {
        let pairs = variables.split_whitespace().filter_map(|pair| pair.split_once('='));
        let environment =
            Environment(pairs.map(|(name, value)| (format!("AWS_{name}"), value.into())).collect());
        match environment.source() {
            Ok(Source::Fixed(credentials)) => credentials.key().to_owned(),
            Ok(
                Source::WebIdentity { address, .. }
                | Source::Container { address, .. }
                | Source::Instance { address },
            ) => address,
            Err(error) => error.to_string(),
        }
    }

    #[test]
    fn the_first_configured_source_is_chosen() {
        let identity = "ROLE_ARN=r WEB_IDENTITY_TOKEN_FILE=f";
        let task = "CONTAINER_CREDENTIALS_RELATIVE_URI=/v2/1";
        for (variables, expected) in [
            (format!("ACCESS_KEY_ID=key SECRET_ACCESS_KEY=s {identity}"), "key"),
            (format!("{identity} {task} DEFAULT_REGION=eu-south-2"), "https://sts.eu-south-2.amazonaws.com"),
            (
                format!("{identity} REGION=cn-north-1 DEFAULT_REGION=x"),
                "https://sts.cn-north-1.amazonaws.com.cn",
            ),
            (format!("{task} CONTAINER_CREDENTIALS_FULL_URI=https://a.test"), "http://169.254.170.2/v2/1"),
            ("CONTAINER_CREDENTIALS_FULL_URI=http://[fd00:ec2::23]/v1".into(), "http://[fd00:ec2::23]/v1"),
            ("ACCESS_KEY_ID= ENDPOINT=".into(), INSTANCE_METADATA),
            ("ENDPOINT=https://s3-fips.us-east-1.amazonaws.com".into(), INSTANCE_METADATA),
        ] {
            assert_eq!(chosen(&variables), expected, "{variables}");
        }
    }

    #[test]
    fn an_incomplete_or_unsafe_setting_is_refused() {
        for (variables, expected) in [
            ("ACCESS_KEY_ID=key", "also needs AWS_SECRET_ACCESS_KEY"),
            ("WEB_IDENTITY_TOKEN_FILE=f", "also needs AWS_ROLE_ARN"),
            ("ROLE_ARN=r WEB_IDENTITY_TOKEN_FILE=f ENDPOINT_URL_STS=http://a.test", "looks like https://"),
            ("CONTAINER_CREDENTIALS_FULL_URI=http://a.test/v1", "needs https://"),
            ("ENDPOINT=http://127.0.0.1:9000", "needs AWS_ACCESS_KEY_ID"),
            ("EC2_METADATA_DISABLED=True", "needs AWS_ACCESS_KEY_ID"),
        ] {
            assert!(chosen(variables).contains(expected), "{variables}: {}", chosen(variables));
        }
    }
}
