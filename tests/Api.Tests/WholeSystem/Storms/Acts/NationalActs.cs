using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Procedures.Api.Tests.Papers.Signing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>Papers that are signed and numbered in the national system. The storm plays that system with our own PDF writer.</summary>
internal static class NationalActs
{
    private static readonly SigningAuthority Authority = new();
    private static readonly X509Certificate2 Signer = Authority.IssueForEcdsa("Người ký mẫu", until: 4 * 365);

    public static readonly Act[] All =
    [
        new("switch-national", 1, turn => SwitchAsync(turn, turn.AnyCommittee, national: turn.Dice.Chance(30))),
        new("national-paper", 3, TakeThroughAsync, WorkActs.HasWork) { AtStep = step => step.Issues is not null },
    ];

    /// <summary>The authorities that an office must trust, as PEM.</summary>
    public static string Roots =>
        $"{Authority.Root.ExportCertificatePem()}\n{Authority.Intermediate.ExportCertificatePem()}";

    /// <summary>The whole way of a paper whose signed file equals its draft.</summary>
    public static async Task<Reply> IssueAsync(Turn turn, WorkItem item, StepForm form)
    {
        await form.SaveAsync();
        var path = $"{turn.PathOf(item)}/national";
        return await SignAsync(turn, form.Holder, path, NextNumber(turn), addedText: "");
    }

    private static Task<Reply> SwitchAsync(Turn turn, OrganisationId issuer, bool national) =>
        turn.PostAsync(
            turn.Staff.Nearest(issuer, Roles.CommitteeSecretary),
            $"/api/organisations/{issuer}/signing",
            new { on = true, national }
        );

    private static async Task TakeThroughAsync(Turn turn)
    {
        var item = turn.Item(open => turn.Definition.Step(open.Step).Issues is not null);
        var clerk = turn.Staff.HolderOf(item);
        if (item?.Assignees.FirstOrDefault()?.Organisation is { } office && turn.Dice.Chance(50))
            await SwitchAsync(turn, office, national: true);

        var path = $"{turn.PathOf(item)}/national";
        var number = turn.Dice.Chance(20) ? "1" : NextNumber(turn);
        var signed = await SignAsync(
            turn,
            clerk,
            path,
            number,
            addedText: turn.Dice.Chance(50) ? "<p>Thêm một câu.</p>" : ""
        );
        if (turn.Dice.Chance(50))
            await PaperActs.AnswerDraftsAsync(turn, "approve");
        var issued = await turn.PostAsync(
            clerk,
            $"{path}/issue",
            new
            {
                number,
                date = turn.Today,
                reason = Turn.Reason,
            }
        );
        await AcceptSignaturesAsync(turn, clerk, issued.IsDone ? issued : signed);
    }

    /// <summary>The storm's certificate is in nobody's name, so every signed file is unconfirmed.</summary>
    private static async Task AcceptSignaturesAsync(Turn turn, PersonId clerk, Reply issuing)
    {
        if (
            !issuing.IsDone
            || !issuing.Json.TryGetProperty("issued", out var issued)
            || issued.ValueKind != JsonValueKind.Object
        )
            return;
        var path = $"/api/cases/{issued.Text("case")}/papers/{issued.GetProperty("paper").Text("id")}";
        var status = await turn.GetAsync(clerk, $"{path}/status");
        if (!status.IsDone || status.Json.Items("signedFiles") is not [var file, ..])
            return;
        var signer = turn.Staff.Nearest(turn.Case.Organisation, Roles.CommitteeSecretary);
        await turn.PostAsync(signer, $"{path}/signed/{file.Text("id")}/accept", new { reason = Turn.Reason });
    }

    private static async Task<Reply> SignAsync(Turn turn, PersonId clerk, string path, string number, string addedText)
    {
        var draft = await turn.PostAsync(clerk, $"{path}/draft");
        var html = draft.IsDone ? draft.Json.Text("html") : "<p>Không có dự thảo</p>";
        const string Ends = "<div class=\"ends";
        var pdf = PdfUpdate.PdfOf(html.Replace(Ends, addedText + Ends, StringComparison.Ordinal));
        var signed = new PdfUpdate(pdf).Sign(Cms.By(Signer));
        return await turn.PostAsync(clerk, $"{path}/signed?number={number}&date={turn.Today:O}", signed);
    }

    /// <summary>No other paper has it, and it is the same in a replay.</summary>
    private static string NextNumber(Turn turn) => $"{100 + turn.Desk.Sent.Count}";
}
