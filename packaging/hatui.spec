# packaging/build stages the files, and defines the macros named hatui_*.

# The staged files are final.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
# Older versions of rpm cannot unpack zstd.
%global _binary_payload w6.xzdio
# The same files give the same package.
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1

Name: hatui
Version: %{hatui_version}
Release: 1
Summary: %{hatui_summary}
# hatui, the crates, the Unicode tables of Rust, and glibc.
License: MIT AND Apache-2.0 AND Zlib AND bzip2-1.0.6 AND Unicode-3.0 AND LGPL-2.1-or-later
Group: System/Monitoring
Packager: %{hatui_maintainer}
AutoReqProv: no
# The name of its package differs between distributions.
Requires: /usr/bin/ssh

%description
%include %{_sourcedir}/description

%install
mkdir -p %{buildroot}
cp -a %{_sourcedir}/usr %{buildroot}

%files
/usr/bin/hatui
/usr/lib/systemd/system/hatui-metrics@.service
/usr/lib/systemd/system/hatui-notify@.service
/usr/share/bash-completion/completions/hatui
/usr/share/fish/vendor_completions.d/hatui.fish
/usr/share/zsh/site-functions/_hatui
/usr/share/hatui
%doc /usr/share/doc/hatui
%doc /usr/share/man/man1/hatui.1.gz
%license /usr/share/licenses/hatui

%changelog
* %{hatui_date} %{hatui_maintainer} - %{version}-%{release}
- Release %{version}: see CHANGELOG.md.
