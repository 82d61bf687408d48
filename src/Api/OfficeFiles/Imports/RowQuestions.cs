using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Questions about what some rows say. Until one is answered, its rows are not imported.</summary>
public static class RowQuestions
{
    public const string StatusPrefix = "status/";

    private static readonly ReadChoice Hold = new("hold", new("Chưa nhập", "Do not import yet"));

    private static readonly (ReadChoice Choice, ListedStatus Status)[] Statuses =
    [
        (new("member", new("Đang sinh hoạt", "An active member")), new(null, [], false)),
        (new("official", new("Chính thức", "A full member")), new(MemberStates.Official, [], false)),
        (new("probationary", new("Dự bị", "Probationary")), new(MemberStates.Probationary, [], false)),
        (new("exempt", new("Được miễn sinh hoạt", "Exempt")), new(null, [ListedMember.Exempt], false)),
        (new("suspended", new("Bị đình chỉ", "Suspended")), new(null, [ListedMember.Suspended], false)),
        (
            new("temporary-elsewhere", new("Sinh hoạt tạm thời nơi khác", "Temporarily elsewhere")),
            new(null, [ListedMember.TemporaryElsewhere], false)
        ),
        (new("gone", new("Không còn ở đây", "No longer a member here")), new(null, [], true)),
    ];

    private static readonly ReadChoice AsWritten = new("as-written", new("Đúng như vậy", "That is their status"));

    internal static ReadQuestion WhichStatus(string words) =>
        new(
            IdOf(words),
            new($"Chưa hiểu trạng thái “{words}”. Nghĩa là gì?", $"What does the status “{words}” mean?"),
            [Hold, .. Statuses.Select(status => status.Choice)]
        );

    /// <summary>
    /// Asks about a text that looks like a status, but is in a column of remarks or another custom column.
    /// </summary>
    internal static ReadQuestion WhetherStatus(string words, string column) =>
        new(
            IdOf(words),
            new(
                $"Cột “{column}” ghi “{words}”. Đó có phải trạng thái của đảng viên?",
                $"The column “{column}” says “{words}”. Is that the member's status?"
            ),
            [Hold, AsWritten, Statuses[0].Choice with { Words = new("Không, chỉ là ghi chú", "No, only a remark") }]
        );

    /// <summary>
    /// Returns the status that the user chose for these words. Null if the question is still unanswered.
    /// </summary>
    internal static ListedStatus? FindAnsweredStatus(string words, IReadOnlyDictionary<string, string> answers)
    {
        var answer = answers.GetValueOrDefault(IdOf(words));
        return answer == AsWritten.Id
            ? MemberWords.ParseStatus(words)
            : Statuses.FirstOrDefault(status => status.Choice.Id == answer).Status;
    }

    internal static ReadQuestion WhichName(LinePlace at, string typed, FontEncoding[] fonts) =>
        new(
            $"font/{at.Sheet.Replace('!', ' ')}/{at.Row}",
            new(
                $"Dòng {at.Row} có thể gõ bằng phông chữ khác. Tên nào đúng?",
                $"Row {at.Row} may be typed in another font. Which name is right?"
            ),
            [
                Hold,
                .. fonts.Select(font => new ReadChoice($"{font}", new(CellText.Clean(OldFonts.Decode(typed, font))))),
            ]
        );

    private static string IdOf(string words) => StatusPrefix + CellText.Key(words[..Math.Min(words.Length, 200)]);
}

/// <summary>What a list says about somebody's membership.</summary>
/// <param name="State">one of <see cref="MemberStates"/>; null: not given</param>
/// <param name="Gone">the person is no longer a member here</param>
internal sealed record ListedStatus(string? State, ImmutableArray<string> Marks, bool Gone);
