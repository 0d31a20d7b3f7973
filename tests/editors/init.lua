-- A minimal user configuration that loads editors/neovim as a plugin.
vim.opt.runtimepath:prepend(vim.env.PLUGIN)
vim.cmd('filetype plugin on')
-- A line must have room for a warning and a lens, in either order.
vim.o.columns = 400
