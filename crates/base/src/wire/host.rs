//! Host names.

/// A host name without its domain. An IPv4 address stays whole.
pub fn without_domain(name: &str) -> &str {
    let is_address = name.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    name.split_once('.').filter(|_| !is_address).map_or(name, |(host, _)| host)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_loses_its_domain_and_an_address_nothing() {
        assert_eq!(["db-1.example.org", "db-1", "10.0.0.1", ""].map(without_domain), ["db-1", "db-1", "10.0.0.1", ""]);
    }
}
