using System.Text.RegularExpressions;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>A request for a correcting paper is a question to its issuer. It fills the issuer's form, and the issued paper answers it.</summary>
[Singleton]
public sealed partial class PaperRequests(CaseStore cases)
{
    /// <summary>Reads the wrong and the right words from a request that somebody has typed.</summary>
    public static PaperRequest ParseTyped(string paper, string? text)
    {
        var words = WrongAndRight().Match(text ?? "").Groups;
        return new(paper, words["wrong"].Value.Trim(), words["right"].Value.Trim(), Reason: "");
    }

    /// <summary>Returns the open request to the viewer for this paper; null if there is none.</summary>
    /// <param name="question">the request that the viewer came from; null: the oldest</param>
    public async Task<Exchange?> FindForViewerAsync(Viewer viewer, CaseId id, string paper, string? question)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        return OpenRequestsFor(paper, found)
            .Where(exchange => exchange.Question.Colleague == viewer.Person)
            .FirstOrDefault(exchange => question is null || exchange.Question.Id == question);
    }

    /// <summary>
    /// Returns the commands that close the requests which a correcting paper fulfils, including requests to other
    /// people.
    /// </summary>
    /// <param name="shown">the request that filled the form; it counts as fulfilled even if the wording differs</param>
    internal async Task<List<Command>> CommandsToCloseAsync(
        CaseId id,
        string paper,
        CorrectPaper correct,
        Exchange? shown
    )
    {
        var whole = (await cases.FindAsync(ReadScope.ForSystem, id))!;
        var issued = new CorrectedWords(correct.Wrong?.Trim() ?? "", correct.Right?.Trim() ?? "");
        return
        [
            .. OpenRequestsFor(paper, whole)
                .Where(exchange => exchange.Question == shown?.Question || IsFulfilled(exchange.Asked.Request!, issued))
                .Select(exchange => new ClosePaperRequest(exchange.Question.Id) { By = correct.By }),
        ];
    }

    private static IEnumerable<Exchange> OpenRequestsFor(string paper, FoundCase found) =>
        Exchange.List(found.Entries).Where(exchange => exchange.IsOpen && exchange.Asked.Request?.Paper == paper);

    private static bool IsFulfilled(PaperRequest request, CorrectedWords issued)
    {
        var wanted = new CorrectedWords(request.Wrong, request.Right).Rows();
        return request.Right.Length > 0 && wanted.All(change => CorrectedWords.AlreadyCover([issued], change));
    }

    /// <summary>The two lines with which <see cref="FixContacts"/> starts a request.</summary>
    [GeneratedRegex(
        "(Đã ghi|It says):(?<wrong>.*?)(Sửa thành|It should say):(?<right>.*)",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex WrongAndRight();
}
