using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>What happens to a numbered paper when a value that it states is corrected.</summary>
/// <param name="Commands">issue the correcting paper, or ask its issuer to; none if that must be done in person</param>
/// <param name="Words">explains this to the viewer</param>
internal sealed record PaperFollowUp(IReadOnlyList<Command> Commands, string Words)
{
    /// <summary>Somebody else has to correct the paper.</summary>
    public bool IsOfOthers { get; init; }
}

/// <summary>Follows up a correction in the numbered papers and shared minutes that state the old value.</summary>
[Singleton]
public sealed class PaperFollowUps(
    AffectedPapers affectedPapers,
    MeetingCorrections meetings,
    CaseStore cases,
    FixContacts contacts,
    PaperRequests requests,
    SigningStore signing
)
{
    internal Task<List<AffectedPaper>> ListAffectedPapersAsync(
        CorrectionProposed proposal,
        FoundCase found,
        Viewer viewer
    ) => affectedPapers.ListAsync(proposal, found, viewer);

    internal Task<MeetingFollowUp> PrepareMeetingFollowUpAsync(
        CorrectionProposed proposal,
        FoundCase found,
        ViewContext context
    ) => meetings.PrepareAsync(proposal, found, context);

    /// <summary>
    /// Returns the commands to the other cases of a meeting and their papers, and the sentences that describe these
    /// changes.
    /// </summary>
    /// <param name="isAgreed">false for a proposal: who corrects a paper is decided when it is approved</param>
    internal async Task<(List<(CaseId Case, Command Command)> Commands, List<string> Words)> PrepareOtherCasesAsync(
        MeetingFollowUp meeting,
        CaseState correctedCase,
        bool isAgreed,
        ViewContext context
    )
    {
        var commands = meeting.Followers.ConvertAll(follower => (follower.Record.State.Id, follower.Command));
        var words = MeetingWords.Describe(meeting, context).ToList();
        // a paper that lists many cases is corrected once
        var seen = correctedCase.Papers.ToHashSet();
        foreach (var (record, _, written) in meeting.Followers)
        {
            var numbered = record
                .State.Papers.Where(paper => !paper.Lapsed)
                .Except(record.State.Id == correctedCase.Id ? [] : seen)
                .ToArray();
            if (
                numbered.Length == 0
                || await cases.FindAsync(context.Viewer.ForReads(), record.State.Id) is not { } found
            )
                continue;
            var affected = await ListAffectedPapersAsync(new(written, [], []), found, context.Viewer);
            affected.RemoveAll(candidate => !numbered.Any(candidate.Paper.Is));
            seen.UnionWith(
                numbered.Where(paper =>
                    affected.Exists(stating => stating.Paper.Definition.List && stating.Paper.Is(paper))
                )
            );
            var followUps = isAgreed
                ? await PrepareAsync(affected, written, found, context)
                : affected.ConvertAll(paper => AfterApproval(paper, context));
            commands.AddRange(
                followUps.SelectMany(followUp => followUp.Commands).Select(command => (found.State.Id, command))
            );
            words.AddRange(followUps.Select(followUp => $"{found.State.Number}: {followUp.Words}"));
        }
        return ([.. commands, .. meeting.Unseen], words);
    }

    internal static PaperFollowUp AfterApproval(AffectedPaper affected, ViewContext context)
    {
        var name = FixContacts.NameOf(affected.Paper, context);
        var words = context.Say(
            $"{name} đã ghi nội dung này. Sau khi được đồng ý, nơi ban hành sẽ được đề nghị đính chính.",
            $"This information appears in {name}. Once the change is approved, the issuer will be "
                + "asked to correct that paper."
        );
        return new([], words);
    }

    /// <summary>Returns the commands that close the requests which a correcting paper answers.</summary>
    internal async Task<List<Command>> CommandsToCloseRequestsAsync(
        Viewer viewer,
        CaseId id,
        string paper,
        CorrectPaper correct,
        string? question
    )
    {
        var shown = await requests.FindForViewerAsync(viewer, id, paper, question);
        return await requests.CommandsToCloseAsync(id, paper, correct, shown);
    }

    /// <summary>
    /// Issues a correcting paper for each paper that the viewer may correct. For any other paper, sends a request to
    /// its issuer.
    /// </summary>
    internal async Task<List<PaperFollowUp>> PrepareAsync(
        IReadOnlyList<AffectedPaper> papers,
        StepCorrected correction,
        FoundCase found,
        ViewContext context
    )
    {
        var by = Actors.FromViewer(context.Viewer, found.State.Organisation, context);
        var byMayCorrect = papers.ToLookup(affected =>
            FixContacts.MayCorrect(context.Viewer.Person, affected.Paper, found, context)
        );
        var followUps = new List<PaperFollowUp>();
        foreach (var affected in byMayCorrect[true])
            followUps.Add(await PrepareIssueAsync(affected, correction.Reason, by, found, context));
        foreach (var affected in byMayCorrect[false])
            followUps.Add(await PrepareRequestAsync(affected, correction, by, found, context));
        return followUps;
    }

    private async Task<PaperFollowUp> PrepareIssueAsync(
        AffectedPaper affected,
        string reason,
        Actor by,
        FoundCase found,
        ViewContext context
    )
    {
        var paper = affected.Paper;
        var name = FixContacts.NameOf(paper, context);
        // The correcting paper cannot be issued automatically if only private values change, or if the national system
        // must give its number.
        if (affected.Changes.Count == 0 || await signing.IssuesNationallyAsync(paper.Issuer))
            return new(
                [],
                context.Say(
                    $"{name} đã ghi nội dung này. Sau khi sửa, đồng chí mở văn bản đó và bấm “Sửa” để đính chính.",
                    $"This information appears in {name}. Afterwards, open that paper and click “Correct” to "
                        + "issue a correction."
                )
            );
        var correct = new CorrectPaper(paper.Definition.Code, paper.Number!, affected.Wrong, affected.Right, reason)
        {
            By = by,
            Date = paper.Date,
        };
        return new(
            [correct, .. await requests.CommandsToCloseAsync(found.State.Id, paper.Id, correct, shown: null)],
            context.Say(
                $"Ban hành ngay văn bản đính chính cho {name}, lấy số tiếp theo trong sổ. Đề nghị in và ký.",
                $"A correction to {name} will be issued now, with the next number in the book. Print and sign it."
            )
        );
    }

    private async Task<PaperFollowUp> PrepareRequestAsync(
        AffectedPaper affected,
        StepCorrected correction,
        Actor by,
        FoundCase found,
        ViewContext context
    )
    {
        var name = FixContacts.NameOf(affected.Paper, context);
        var help = await contacts.ForPaperAsync(affected, correction.Step, found, context);
        if (help.Colleagues is not [var issuer, ..])
        {
            var people = string.Join(
                ", ",
                help.Others.DefaultIfEmpty(context.Organisations.NameOf(affected.Paper.Issuer))
            );
            var inPerson = context.Say(
                $"{name} đã ghi nội dung này. Đề nghị báo trực tiếp để đính chính: {people}.",
                $"This information appears in {name}. To have it corrected, contact: {people}."
            );
            return new([], inPerson) { IsOfOthers = true };
        }

        var question = Guid.CreateVersion7().ToString("N");
        var ask = new AskColleague(question, new(issuer.Person), issuer.Name, help.Request, Step: null)
        {
            By = by,
            Request = new(affected.Paper.Id, affected.Wrong, affected.Right, correction.Reason),
        };
        var words = context.Say(
            $"{name} đã ghi nội dung này. Đồng chí {issuer.Name} sẽ nhận được đề nghị ban hành đính chính.",
            $"This information appears in {name}. {issuer.Name} will be asked to issue a correction."
        );
        return new([ask], words) { IsOfOthers = true };
    }
}
