/** The password in a URL, or in an option behind an address, as it is written. */
export const passwordInAddress = /(?<=:\/\/[^:/@\s]{0,200}:)\S+(?=@)|(?<=[?&,]password=)[^&,\s'"]+/i;
