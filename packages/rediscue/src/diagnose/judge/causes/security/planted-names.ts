/** A file there is run, or lets somebody log in. */
export const systemFolders = /^\/(var\/spool\/cron|etc\/(cron|init\.d|systemd|profile\.d|sudoers\.d))|\/\.ssh(\/|$)/;
export const loginFiles = /^(authorized_keys2?|crontab|ld\.so\.preload|\.(bashrc|bash_profile|profile|zshrc))$/;
const programFiles = /\.(so|php\d?|phtml|jspx?|as[hp]x?|cgi|pl|sh|py|elf)$/i;
/** Others may get at a file there. Some servers were just started in such a folder, so that alone says nothing. */
export const webFolders = /\/(www|wwwroot|webroot|html|htdocs|webapps|public|public_html)(\/|$)/;
export const usualFiles = /rdb|\.(db|dump|dat|bak|snapshot)$/i;

/** The names alone show that a snapshot would become a program or a login. */
export const isPlanted = (folder: string, file: string): boolean =>
  systemFolders.test(folder) || loginFiles.test(file) || programFiles.test(file);
