//! Name lookups of a binary that is linked statically with glibc.

use std::ffi::{c_char, c_int};

/// Restricts lookups to `/etc/hosts` and DNS, which glibc has built in from version 2.34 on. Any other service in
/// `nsswitch.conf` would load a module that was built for the host's glibc, and can crash the process.
#[expect(unsafe_code, reason = "glibc offers this only as a C function")]
pub fn use_built_in_lookups() {
    unsafe extern "C" {
        fn __nss_configure_lookup(database: *const c_char, services: *const c_char) -> c_int;
    }
    // SAFETY: both arguments are static C strings, and `main` calls this before it starts a thread.
    if unsafe { __nss_configure_lookup(c"hosts".as_ptr(), c"files dns".as_ptr()) } != 0 {
        eprintln!("holdfast: cannot restrict name lookups to /etc/hosts and DNS; using nsswitch.conf");
    }
}
