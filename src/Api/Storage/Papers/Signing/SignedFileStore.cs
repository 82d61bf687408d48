using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Papers.Signing;

/// <summary>
/// Stores the PDF that a paper's signers download, and the files that they bring back. The caller checks access.
/// </summary>
[Singleton]
public sealed class SignedFileStore(IDatabase database)
{
    /// <summary>The id of the unsigned file.</summary>
    public const string Original = "original";

    private static readonly Statement ReadContent = new(
        "select content from signed_files where paper = $1:text and id = $2:text"
    );

    private static readonly Statement ReadReports = new(
        "select report from signed_files where paper = $1:text and report is not null"
    );

    private static readonly Statement Add = new(
        "insert into signed_files (paper, id, case_id, report, content) values ($1:text, $2:text, $3:case, $4:text, $5:bytes) on conflict do nothing"
    );

    private static readonly Statement Drop = new("delete from signed_files where paper = $1:text");

    /// <summary>The key of a file from the national system that waits for its signer's answer.</summary>
    public static string WaitingKey(WorkItemKey work) => $"waiting {work}";

    /// <summary>The key of the signer's acceptances of a paper's files. They are stored as content, so that their reasons are encrypted.</summary>
    public static string AcceptedKey(string paper) => $"accepted {paper}";

    public static Call BuildDropWaitingCall(WorkItemKey work) => Drop.With(WaitingKey(work));

    public static async Task<bool> AnyAsync(IDatabase database, string paper) =>
        await database.AnyAsync(ReadReports.With(paper), default);

    public async Task<byte[]?> ContentAsync(string paper, string id) =>
        (await database.ListAsync(ReadContent.With(paper, id), row => row.DecryptedBytes(0))).SingleOrDefault();

    public Task<List<string>> ReportsAsync(string paper) =>
        database.ListAsync(ReadReports.With(paper), row => row.Text(0));

    public static async Task<bool> HasFileAsync(ITransaction transaction, string paper, string id) =>
        (await transaction.ListAsync(ReadContent.With(paper, id), _ => true)).Count > 0;

    /// <returns>the stored file; if two first downloads happen at once, both get the same one</returns>
    public async Task<byte[]> AddOriginalAsync(string paper, CaseId @case, byte[] content)
    {
        await database.WriteAsync([BuildAddCall(paper, Original, @case, report: null, content)]);
        return (await ContentAsync(paper, Original))!;
    }

    public Call BuildAddCall(string paper, string id, CaseId @case, string? report, byte[] content) =>
        Add.With(paper, id, @case, report, database.Cipher.Encrypt(content));
}
