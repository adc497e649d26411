//! Parses the bucket's address in the setting `store_files`.

/// A place for files: `s3://BUCKET/PREFIX`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BucketName {
    pub(super) bucket: String,
    /// Empty, or ending in a slash.
    pub(super) prefix: String,
}

impl std::str::FromStr for BucketName {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let path = text.trim().strip_prefix("s3://").unwrap_or_default();
        let mut parts = path.split('/').filter(|part| !part.is_empty());
        let is_plain =
            |part: &str| part.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte));
        match parts.next() {
            Some(bucket) if path.split('/').all(|part| is_plain(part) && !part.starts_with('.')) => {
                Ok(Self { bucket: bucket.to_owned(), prefix: parts.map(|part| format!("{part}/")).collect() })
            }
            _ => Err("a place for files looks like s3://BUCKET/PREFIX, in letters, digits, dots and dashes"
                .to_owned()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::BucketName;

    #[test]
    fn a_name_is_read_as_typed() {
        for (typed, prefix) in [(" s3://files ", ""), ("s3://files/", ""), ("s3://files/a//b-1/", "a/b-1/")] {
            assert_eq!(typed.parse(), Ok(BucketName { bucket: "files".into(), prefix: prefix.into() }));
        }
        for typed in ["", "files", "s3://", "https://files", "s3://my files", "s3://files/../other"] {
            assert!(typed.parse::<BucketName>().is_err(), "{typed}");
        }
    }
}
