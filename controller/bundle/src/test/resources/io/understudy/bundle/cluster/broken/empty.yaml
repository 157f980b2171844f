# expected:
#   the file is empty
