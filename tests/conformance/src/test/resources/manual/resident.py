"""Runs commands in resident processes, which have already loaded their code.

resident.py call SOCKET ARGUMENT...   runs a command and exits with its code
resident.py aws SOCKET                serves the AWS CLI until standard input ends

A request carries the caller's three standard streams and these fields, each ended by NUL: the
working directory, the number of arguments, the arguments, and the variables. The response is a
series of headers: stream 1 or 2 and the length of the output that follows, or 0 and the exit code.
"""

import os
import socket
import struct
import sys

HEADER = struct.Struct(">BI")
STREAMS = [0, 1, 2]


def call(address: str, arguments: list[str]) -> int:
    variables = [f"{name}={value}" for name, value in os.environ.items()]
    fields = [os.getcwd(), str(len(arguments)), *arguments, *variables]
    request = b"".join(os.fsencode(field) + b"\0" for field in fields)
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(address)
        socket.send_fds(connection, [request[:1]], STREAMS)
        connection.sendall(request[1:])
        connection.shutdown(socket.SHUT_WR)
        response = connection.makefile("rb")
        while header := response.read(HEADER.size):
            stream, number = HEADER.unpack(header)
            if stream == 0:
                return int(number)
            with open(stream, "wb", closefd=False) as output:
                output.write(response.read(number))
    sys.exit("the resident process sent no exit code")


def serve_aws(address: str) -> None:
    import gc
    import select
    import signal

    import awscli.clidriver

    gc.freeze()  # Otherwise the collector of each child copies all pages.
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(address)
    listener.listen()
    print("ready", flush=True)
    while sys.stdin not in select.select([sys.stdin, listener], [], [])[0]:
        with listener.accept()[0] as connection:
            if os.fork() == 0:
                signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                become_caller(connection)
                try:
                    code = awscli.clidriver.main()
                except SystemExit as stop:
                    code = stop.code
                sys.stdout.flush()
                sys.stderr.flush()
                connection.sendall(HEADER.pack(0, (code or 0) & 255))
                os._exit(0)


def become_caller(connection: socket.socket) -> None:
    first, streams, _, _ = socket.recv_fds(connection, 1, len(STREAMS))
    request = first + connection.makefile("rb").read()
    directory, count, *rest = os.fsdecode(request).split("\0")[:-1]
    for theirs, ours in zip(streams, STREAMS):
        os.dup2(theirs, ours)
        os.close(theirs)
    os.chdir(directory)
    sys.argv = ["aws", *rest[: int(count)]]
    data_path = os.environ["AWS_DATA_PATH"]  # Importing awscli has set it.
    os.environ.clear()
    os.environ.update(variable.split("=", 1) for variable in rest[int(count) :])
    os.environ["AWS_DATA_PATH"] = data_path


if __name__ == "__main__":
    if sys.argv[1] == "call":
        sys.exit(call(sys.argv[2], sys.argv[3:]))
    serve_aws(sys.argv[2])
