-- A minimal user configuration that loads editors/neovim as a plugin.
vim.opt.runtimepath:prepend(vim.env.PLUGIN)
vim.cmd('filetype plugin on')
