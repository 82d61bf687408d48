using Procedures.Api.Application.Mail;
using Procedures.Api.Storage.Leading;

namespace Procedures.Api.Application.Mailing;

/// <summary>The weekly brief as a mail.</summary>
internal static class BriefContent
{
    /// <param name="others">the notices of the same morning</param>
    public static MailContent Of(
        Brief brief,
        IEnumerable<MailSection> others,
        MailAddresses addresses,
        Language language
    )
    {
        BriefPart[] parts = [brief.Needs, brief.Changes];
        var needs = brief.Needs.Lines.IsEmpty ? "" : $"{brief.Needs.Title}. ";
        var asOf = $"{brief.AsOf}: {addresses.Of("/brief")}";
        return new MailContent
        {
            Language = language,
            Subject = $"{brief.Week}: {needs}{brief.Headline}",
            Greeting = $"{brief.Unit} · {brief.Week}",
            Lead = brief.Headline,
            Sections =
            [
                .. parts
                    .Where(part => !part.Lines.IsEmpty)
                    .Select(part => new MailSection(part.Title, [.. part.Lines.Select(ItemOf)])),
                .. others,
            ],
            Paragraphs = brief.MoreWork is { } more ? [$"{more}: {addresses.OfWork}", asOf] : [asOf],
            Footer = $"{new Text("Đổi cách nhận thư", "Change your mails").In(language)}: {addresses.OfDigest}",
        };

        MailItem ItemOf(BriefLine line) =>
            new(line.Title, line.Note, new(line.Button, addresses.Of(line.Address)), line.State, line.IsPressing);
    }
}
