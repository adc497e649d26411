"""The parts of `mail_server.py`."""
