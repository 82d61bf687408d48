using Procedures.Figures;
using Procedures.Figures.Forms;

namespace Procedures.Api.Application.Reports.Figures.Known;

/// <summary>Where a known figure is counted.</summary>
public enum FigureSource
{
    /// <summary>Lines of the report forms, with what units have locked or typed there.</summary>
    Forms,
    Cells,
    MadeFull,
    Meetings,
    Attendance,
}

/// <summary>
/// A figure that the system can give for any unit, so that nobody has to be asked for it. Sanctions are not among them,
/// because a cell's number could identify a person.
/// </summary>
/// <param name="Id">requests store it, so it must never change</param>
public sealed record KnownFigure(string Id, Text Name, FigureSource Source = FigureSource.Forms)
{
    public const string Members = Figure.Members,
        Full = "members.full",
        Probationary = "members.probationary",
        Women = "members.women",
        Minority = "members.minority",
        Young = "members.young",
        Exempt = "members.exempt",
        Cells = Figure.Cells,
        Admitted = Figure.Admitted,
        MadeFull = "made-full",
        TransferredIn = "transferred-in",
        TransferredOut = "transferred-out",
        Deceased = "members.deceased",
        StruckOff = Figure.StruckOff,
        Left = "members.left",
        Met = "met",
        Attendance = "attendance",
        Rated = "rated-member",
        Badges = "badges",
        Awards = "award-member",
        Cards = "cards";

    /// <summary>These words do not change what a question asks for.</summary>
    public static readonly ImmutableArray<string> FillerWords =
    [
        .. "tổng số lượng bao nhiêu của hiện nay này có là trong tháng quý năm kỳ được đã người đơn vị".Split(' '),
        .. "how many number of total the are there all in this month quarter year".Split(' '),
    ];

    /// <summary>True if it counts events during the period. False if it counts the state at the period's end.</summary>
    public bool IsFlow { get; init; }

    /// <summary>It counts the ratings of the year that the period reports.</summary>
    public bool IsOfRatings { get; init; }

    /// <summary>The lines of the forms that it adds up.</summary>
    internal ImmutableArray<string> Lines { get; init; } = [Id];

    /// <summary>The line that is subtracted from them.</summary>
    internal string? SubtractedLine { get; init; }

    /// <summary>What officers also call it.</summary>
    private ImmutableArray<string> OtherNames { get; init; } = [];

    /// <summary>Lists the figures. The age of young members and the grades come from the rules.</summary>
    internal static ImmutableArray<KnownFigure> All(FormBands bands, ImmutableArray<(string Id, Text Name)> grades) =>
        [
            new(Members, new("Tổng số đảng viên", "Members")) { OtherNames = ["đảng viên của chi bộ"] },
            new(Full, new("Đảng viên chính thức", "Full members")) { Lines = [Members], SubtractedLine = Probationary },
            new(Probationary, new("Đảng viên dự bị", "Probationary members")),
            new(Women, new("Đảng viên nữ", "Women members")) { OtherNames = ["đảng viên là phụ nữ", "women"] },
            new(Minority, new("Đảng viên là người dân tộc thiểu số", "Members of ethnic minorities"))
            {
                OtherNames = ["đảng viên dân tộc", "đảng viên DTTS"],
            },
            .. bands.AgeGroups.Take(1).Select(YoungOf),
            new(Exempt, new("Đảng viên được miễn công tác và sinh hoạt", "Exempt members"))
            {
                OtherNames = ["đảng viên miễn sinh hoạt"],
            },
            new(Cells, new("Số chi bộ", "Cells"), FigureSource.Cells) { OtherNames = ["chi bộ trực thuộc"] },
            Flow(Admitted, new("Đảng viên mới kết nạp", "Members admitted")) with
            {
                OtherNames = ["kết nạp đảng viên", "kết nạp", "đảng viên mới", "new members"],
            },
            Flow(MadeFull, new("Đảng viên được công nhận chính thức", "Members made full"), FigureSource.MadeFull) with
            {
                OtherNames = ["đảng viên chuyển chính thức"],
            },
            Flow(TransferredIn, new("Đảng viên chuyển đến", "Members transferred in")) with
            {
                Lines = ["members.arrived", "members.arrived-within"],
            },
            Flow(TransferredOut, new("Đảng viên chuyển đi", "Members transferred out")) with
            {
                Lines = ["members.departed", "members.departed-within"],
            },
            Flow(Deceased, new("Đảng viên từ trần", "Members deceased")),
            Flow(StruckOff, new("Đảng viên bị xóa tên", "Members struck off")),
            Flow(Left, new("Đảng viên xin ra khỏi Đảng", "Members who resigned")),
            Flow(Met, new("Kỳ sinh hoạt chi bộ đã họp", "Monthly cell meetings held"), FigureSource.Meetings) with
            {
                OtherNames = ["chi bộ đã họp", "chi bộ đã sinh hoạt", "cells that met"],
            },
            Flow(Attendance, new("Lượt đảng viên dự sinh hoạt", "Attendance at meetings"), FigureSource.Attendance) with
            {
                OtherNames = ["đảng viên dự sinh hoạt", "đảng viên dự họp", "tỷ lệ đảng viên dự sinh hoạt"],
            },
            new(Rated, new("Đảng viên được xếp loại", "Members rated"))
            {
                IsOfRatings = true,
                Lines = [.. grades.Select(grade => RatingForm.FigureOf("member", grade.Id))],
            },
            .. grades.Select(GradeOf),
            Flow(Badges, new("Huy hiệu Đảng đã tặng", "Party badges awarded")) with
            {
                OtherNames = ["huy hiệu Đảng", "đảng viên được tặng huy hiệu Đảng", "đảng viên nhận huy hiệu Đảng"],
            },
            Flow(Awards, new("Khen thưởng đảng viên", "Awards to members")) with
            {
                Lines = [ServiceForm.AwardOf(false, "certificate"), ServiceForm.AwardOf(false, "diploma")],
            },
            Flow(Cards, new("Thẻ đảng viên đã phát", "Membership cards issued")) with
            {
                Lines = [ServiceForm.CardsOf(isReplacement: false), ServiceForm.CardsOf(isReplacement: true)],
            },
        ];

    /// <summary>Whether a question asks for this figure and nothing narrower. "Đảng viên hiến máu" names no figure.</summary>
    public bool IsNamedBy(string question) => KeyWords.Contains(KeyWordsOf(question));

    /// <summary>Each of its names as its words in lower case, sorted and without the <see cref="FillerWords"/>.</summary>
    public IEnumerable<string> KeyWords => OtherNames.Append(Name.Vi).Append(Name.En).Select(KeyWordsOf);

    private static string KeyWordsOf(string text)
    {
        var words = text.Normalize()
            .ToLowerInvariant()
            .Split([' ', '?', ',', '.', ':', ';', '(', ')'], StringSplitOptions.RemoveEmptyEntries);
        return string.Join(' ', words.Where(word => !FillerWords.Contains(word)).Order(StringComparer.Ordinal));
    }

    private static KnownFigure Flow(string id, Text name, FigureSource source = FigureSource.Forms) =>
        new(id, name, source) { IsFlow = true };

    private static KnownFigure YoungOf((string Id, Text Name) ages) =>
        new(Young, new($"Đảng viên trẻ ({ages.Name.Vi.LowerFirst()})", $"Young members ({ages.Name.En})"))
        {
            Lines = [$"{Members}.{ages.Id}"],
            OtherNames = ["đảng viên trẻ", "young members"],
        };

    private static KnownFigure GradeOf((string Id, Text Name) grade) =>
        new(
            RatingForm.FigureOf("member", grade.Id),
            new($"Đảng viên xếp loại: {grade.Name.Vi.LowerFirst()}", $"Members rated: {grade.Name.En.LowerFirst()}")
        )
        {
            IsOfRatings = true,
        };
}
