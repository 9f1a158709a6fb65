"""Creates `<name>.key` and `<name>.pem` in the directory `home`."""

import subprocess


def _openssl(home, arguments):
    subprocess.run(["openssl", *arguments.split()], check=True, capture_output=True, cwd=home)


def _request(name):
    return f"req -newkey rsa:2048 -nodes -subj /CN={name} -keyout {name}.key"


def authority(home, name):
    """Creates a self-signed certificate."""
    _openssl(home, f"{_request(name)} -x509 -days 2 -out {name}.pem")


def certificate(home, name, issuer, days="2", extension="basicConstraints=CA:FALSE"):
    """Creates a certificate signed by `issuer`. It has already expired if `days` is negative."""
    (home / "extension").write_text(extension)
    _openssl(home, f"{_request(name)} -out {name}.csr")
    signing = f"-CA {issuer}.pem -CAkey {issuer}.key -CAcreateserial -days {days}"
    _openssl(home, f"x509 -req -in {name}.csr {signing} -extfile extension -out {name}.pem")
