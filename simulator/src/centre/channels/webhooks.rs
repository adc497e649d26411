//! A provider's way to the tier's webhooks.

use crate::centre::account::Ports;
use crate::centre::http::{Caller, Fault};
use hyper::Uri;
use hyper::header::HeaderName;

/// One caller for each of the customers' addresses.
pub(in crate::centre) struct Webhooks(Vec<Caller>);

impl Webhooks {
    /// The provider calls as the customers from this number on.
    pub(in crate::centre) fn new(ports: &Ports, number: u64) -> Self {
        Self(
            (number..).take(ports.customers.len()).map(|number| ports.of_customer(number).pinned()).collect(),
        )
    }

    /// Posts a body with a signature's header. Instances that have addresses of their own each know only that one.
    pub(super) async fn post(
        &self,
        address: &str,
        (header, signature): (&'static str, &str),
        body: &[u8],
    ) -> Result<(), Fault> {
        let path = address.parse::<Uri>().ok().and_then(|uri| uri.into_parts().path_and_query);
        let path = path.ok_or_else(|| Fault::Unreadable("a webhook's address".to_owned()))?;
        let caller = self.caller_for(address).clone().with(HeaderName::from_static(header), signature);
        caller.send(path.as_str(), body).await.map(drop)
    }

    /// An address that the run was not given, such as that of a proxy, is never called.
    fn caller_for(&self, address: &str) -> &Caller {
        let is_named = |caller: &&Caller| {
            address.strip_prefix(&caller.endpoint().origin).is_some_and(|path| path.starts_with('/'))
        };
        self.0.iter().find(is_named).unwrap_or(&self.0[0])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::centre::http::Endpoint;
    use access::tls::Trust;
    use std::sync::Arc;

    #[test]
    fn a_webhook_goes_to_the_instance_that_it_names() {
        let origins = ["http://127.0.0.1:7", "http://127.0.0.1:74"];
        let customers = origins.map(|origin| Endpoint::new(origin, &Trust::System).unwrap()).into();
        let webhooks = Webhooks::new(&Ports { staff: Vec::new(), customers, meter: Arc::default() }, 0);
        for (address, place) in [("http://127.0.0.1:74/hooks/a", 1), ("https://proxy.invalid/hooks/a", 0)] {
            assert_eq!(webhooks.caller_for(address).endpoint().origin, origins[place]);
        }
    }
}
