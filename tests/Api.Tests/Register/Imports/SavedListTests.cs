using System.IO.Compression;
using System.Text;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>What other programs and their settings do to a list when they save it.</summary>
public sealed class SavedListTests : IDisposable
{
    private readonly AList list = new();

    public void Dispose() => list.Dispose();

    private static string Listing(params string[] names) =>
        "Ma chi bo,Ho va ten,Ngay sinh,Ngay vao Dang\r\n"
        + string.Concat(names.Select(name => $"52.202.001,{name},20/04/1971,19/05/1999\r\n"));

    [Theory]
    [InlineData("RƠ CHĂM PƠ\u0306T", "Rơ Chăm Pơ\u0306t")]
    [InlineData("KSOR H’BƯ\u0306K", "Ksor H’Bư\u0306k")]
    public void A_letter_after_a_breve_is_converted_to_lower_case_too(string typed, string written) =>
        list.Read(Listing(typed)).Members().ShouldHaveSingleItem().Name.ShouldBe(written);

    [Theory]
    [InlineData("Nguyễn Văn Ví dụ", "example")]
    [InlineData("Hà Ví Dụng", null)]
    [InlineData("Lò Thị Ví Dụ", null)]
    public void Only_the_rows_of_our_own_sample_are_skipped_as_examples(string name, string? skipped) =>
        list.Read(Listing(name)).Members().Single().Skipped.ShouldBe(skipped);

    [Fact]
    public void The_Vietnamese_code_page_of_Windows_is_read_once_it_is_chosen()
    {
        // this code page writes most tones as a mark after the vowel
        var text = Listing("Vu\u0303 Thi\u0323 Mâ\u0303u", "Đă\u0323ng Hư\u0303u Thươ\u0309ng");
        var content = CodePagesEncodingProvider.Instance.GetEncoding(1258)!.GetBytes(text);

        var choices = list.Read(content).Head.Questions.ShouldHaveSingleItem().Choices;
        var right = choices.Single(choice => choice.Words.Vi == "Vũ Thị Mẫu, Đặng Hữu Thưởng");
        list.Read(content, ("encoding", right.Id))
            .Members()
            .Select(line => line.Name)
            .ShouldBe(["Vũ Thị Mẫu", "Đặng Hữu Thưởng"]);
    }

    [Fact]
    public void An_unclosed_quote_is_refused_with_its_row() =>
        list.Read(Listing("Mai An", "\"Mai Lan", "Mai Hoa")).Head.Refusal!.Sentence.En.ShouldStartWith("Row 3:");

    [Fact]
    public void A_header_may_begin_with_a_number_sign() =>
        list.Read("#,Ho va ten,Ngay sinh,Ma chi bo\n1,Mai An,1980,52.202.001").Members().ShouldHaveSingleItem();

    [Fact]
    public void A_name_with_question_marks_is_an_error_that_says_how_to_save_the_file()
    {
        var lines = list.Read(Listing("V? Th? M?u", "Mai Thị Lan")).Members().ToArray();

        var fault = lines[0].Faults.ShouldHaveSingleItem();
        fault.Field.ShouldBe("name");
        fault.Words.Vi.ShouldContain("CSV UTF-8");
        lines[1].Faults.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("workbook.xml", "book2.xml", true)]
    [InlineData("sharedStrings.xml", "texts.xml", true)]
    [InlineData("sharedStrings.xml", "SharedStrings.xml", false)]
    [InlineData("sheet1.xml", "Sheet1.xml", false)]
    public void A_workbook_is_read_whatever_its_parts_are_called(string usualName, string newName, bool linksFollow)
    {
        using var sample = ZipFile.OpenRead(Samples.PathOf("members.xlsx"));
        sample.Entries.ShouldContain(entry => entry.Name == usualName);
        using var content = new MemoryStream();
        using (var renamed = new ZipArchive(content, ZipArchiveMode.Create))
            foreach (var entry in sample.Entries)
            {
                using var from = new StreamReader(entry.Open());
                using var to = new StreamWriter(renamed.CreateEntry(entry.FullName.Replace(usualName, newName)).Open());
                var text = from.ReadToEnd();
                to.Write(linksFollow ? text.Replace(usualName, newName) : text);
            }

        var names = list.Read(content.ToArray()).Members().Select(line => line.Name).ToArray();

        names.ShouldNotBeEmpty();
        names.ShouldBe(Samples.Open("members.xlsx").Members().Select(line => line.Name));
    }

    [Fact]
    public void Every_row_whose_personal_number_has_another_year_of_birth_is_named()
    {
        var file = list.Read(
            """
            Mã chi bộ;Họ và tên;Ngày sinh;Giới tính;Số định danh cá nhân;Ngày vào Đảng
            52.202.001;Hà Văn Một;20/04/1971;Nam;099055900001;19/05/1999
            52.202.001;Hà Văn Hai;20/04/1972;Nam;099072900002;19/05/1999
            52.202.001;Hà Văn Ba;20/04/1973;Nam;099055900003;19/05/1999
            """
        );

        var note = file.Head.Notes.Single(note => note.Id == "number-and-birth");
        note.Words.Vi.ShouldEndWith("ở 2 dòng: danh sach!2, danh sach!4.");
    }
}
