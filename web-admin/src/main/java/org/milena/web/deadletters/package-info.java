/**
 * Dead letters, the records that consumers failed to process, for the console's pages and the REST API.
 * {@link org.milena.web.deadletters.LetterLog} decides which ones are open, and the counts, the lists and the jobs that replay or discard them all
 * read through it. Other pages get their numbers from {@link org.milena.web.deadletters.DeadLetterCounts}.
 */
package org.milena.web.deadletters;
