"""Reads the Excel file on stdin. Its sheets go to stdout as JSON, each cell with its type and its format."""

import datetime
import io
import json
import sys

from openpyxl import load_workbook


def described(cell):
    value = cell.value
    if isinstance(value, datetime.timedelta):
        return {"type": "duration", "value": value / datetime.timedelta(milliseconds=1)}
    if isinstance(value, datetime.datetime):
        return {"type": "time", "value": value.isoformat(timespec="milliseconds")}
    kind = {"s": "text", "n": "number", "f": "formula", "b": "flag"}[cell.data_type]
    return {"type": "share" if cell.number_format.endswith("%") else kind, "value": value}


sheets = [
    {
        "name": sheet.title,
        "frozen": sheet.freeze_panes,
        "rows": [[described(cell) for cell in row] for row in sheet.rows],
    }
    for sheet in load_workbook(io.BytesIO(sys.stdin.buffer.read()))
]
json.dump(sheets, sys.stdout)
