using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Tests.Operation.Setup;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>Titles are read for a member whose cell has a committee between it and the commune.</summary>
public sealed class TitleTests
{
    private static readonly DateOnly Day = new(2027, 1, 5);
    private static readonly OrganisationDirectory Tree = new(1, SampleRegister.Seed(Day).Organisations, [], [], []);
    private static readonly OrganisationId Cell = SampleRegister.At("52.201.001.000.001");
    private static readonly string[] Levels = ["province", "commune", "between", "cell"];

    [Theory]
    [InlineData("Chi uỷ viên", "cell-committee@cell")]
    [InlineData("UV BCH chi bộ", "cell-committee@cell")]
    [InlineData("Đảng ủy viên xã", "full-committee@commune")]
    [InlineData("UV.BCH Đảng bộ xã Mẫu 201", "full-committee@commune")]
    [InlineData("UVBCH Đảng bộ khu Trung tâm xã Mẫu 201", "full-committee@between")]
    [InlineData("ỦY VIÊN BAN THƯỜNG VỤ ĐẢNG ỦY XÃ", "standing-committee@commune")]
    [InlineData("Phó Bí thư Đảng ủy xã", "full-committee@commune")]
    [InlineData("Tỉnh ủy viên", "full-committee@province")]
    [InlineData("UVBTV Tỉnh ủy", "standing-committee@province")]
    [InlineData("Phó Chủ nhiệm UBKT Đảng ủy xã", "inspection-commission@commune")]
    [InlineData("Chủ nhiệm UBKT Đảng ủy xã", "inspection-head@commune")]
    [InlineData("Bí thư Đảng ủy xã", "committee-secretary@commune")]
    [InlineData("Văn thư Tỉnh ủy", "clerk@province")]
    [InlineData("Trưởng Ban Tổ chức Tỉnh ủy", "provincial-organisation-head@province")]
    [InlineData("Trưởng ban Xây dựng Đảng", "organisation-head@between?")]
    [InlineData("Chánh Văn phòng Đảng ủy xã", "clerk@commune")]
    [InlineData("Phó bí thư", "cell-deputy@cell")]
    [InlineData("Đảng viên", "")]
    [InlineData("Đảng ủy viên xã, Bí thư chi bộ", "full-committee@commune cell-secretary@cell")]
    [InlineData("Đảng ủy viên xã Phó bí thư chi bộ", "full-committee@commune cell-deputy@cell")]
    [InlineData("Bí thư chi bộ kiêm Trưởng thôn", "cell-secretary@cell ?")]
    [InlineData("UV BCH", "full-committee@between?")]
    [InlineData("Cán bộ tổ chức", "organisation-officer@between?")]
    [InlineData("Bí thư Đảng ủy Viện Mẫu", "committee-secretary@between?")]
    [InlineData("UV BCH Đoàn xã", "?")]
    [InlineData("Ủy viên Ban Thường vụ Hội Nông dân", "?")]
    [InlineData("Nguyên Bí thư chi bộ", "?")]
    public void A_title_gives_a_post_a_seat_or_a_question(string titles, string expected) =>
        Read(titles, []).ShouldBe(expected);

    [Theory]
    [InlineData("Đảng ủy viên", "title/dang uy vien", "commune", "full-committee@commune?")]
    [InlineData("Cấp ủy viên", "title/cap uy vien", "cell-committee", "cell-committee@cell?")]
    [InlineData("Trưởng thôn", "title/truong thon", "none", "?")]
    public void An_answer_decides_and_can_be_changed_again(
        string title,
        string question,
        string answer,
        string expected
    ) => Read(title, new() { [question] = answer }).ShouldBe(expected);

    [Fact]
    public void Titles_in_one_cell_mean_what_they_mean_alone()
    {
        string[] titles =
        [
            "Chi ủy viên",
            "Bí thư chi bộ",
            "UV BTV Đảng ủy xã",
            "Tỉnh ủy viên",
            "Ủy viên UBKT",
            "ĐUV",
            "Phó bí thư chi bộ",
        ];
        string[] separators = [", ", ";", " / ", " - ", " kiêm ", " "];
        var random = new Random(76);
        for (var round = 0; round < 500; round++)
        {
            var chosen = random.GetItems(titles, random.Next(1, 5));
            var cell = chosen.Aggregate((before, next) => before + random.GetItems(separators, 1)[0] + next);

            Read(cell, []).ShouldBe(string.Join(' ', chosen.Select(title => Read(title, []))), cell);
        }
    }

    [Fact]
    public void Any_text_is_split_into_parts_of_itself()
    {
        string[] pieces = ["ủy", "viên", "UV.BCH", "bí.thư", "phó", " ", " ", "(", "-", ",", "và", "Đảng", "0"];
        var random = new Random(76);
        for (var round = 0; round < 2_000; round++)
        {
            var cell = CellText.Clean(string.Concat(random.GetItems(pieces, random.Next(12))));

            PartyTitle.Parse(cell).ShouldAllBe(title => title.Key.Length > 0 && cell.Contains(title.Words), cell);
        }
    }

    private static string Read(string titles, Dictionary<string, string> answers) =>
        string.Join(' ', new TitleReader(Tree, Day, answers).Read(titles, Cell).Select(Describe));

    private static string Describe(TitleMeaning meaning)
    {
        var place = meaning.Post?.At ?? meaning.Seat?.Organisation;
        var what = place is { } at
            ? $"{meaning.Post?.Role ?? meaning.Seat?.Body}@{Levels[Tree.AncestorsAt(at, Day).Count]}"
            : "";
        return meaning.Question is null ? what : $"{what}?";
    }
}
