using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>Rows are pasted between lists in Unicode and lists in an old font.</summary>
public sealed class MixedFontTests : IDisposable
{
    private const string InUnicode = "Họ và tên,Ngày sinh,Mã chi bộ\nNguyễn Văn Thử,10/03/1980,52.202.001\n";
    private const string InTcvn3 = "Hä vµ tªn,Ngµy sinh,M· chi bé\nNguyÔn V¨n Thö,10/03/1980,52.202.001\n";

    private readonly AList list = new();

    [Theory]
    [InlineData(InUnicode, "NguyÔn V¨n Hïng", "Nguyễn Văn Hùng")]
    [InlineData(InUnicode, "Nguyeãn Vaên Huøng", "Nguyễn Văn Hùng")]
    [InlineData(InUnicode, "Phó Anh Tú", "Phó Anh Tú")]
    [InlineData(InUnicode, "Ksor Blôi", "Ksor Blôi")]
    [InlineData(InTcvn3, "Lê Thanh Tùng", "Lê Thanh Tùng")]
    [InlineData(InTcvn3, "Ngô Xuân Hòa", "Ngô Xuân Hòa")]
    [InlineData(InTcvn3, "Vò Anh Tó", "Vũ Anh Tú")]
    [InlineData(InTcvn3, "Mai Thóy", "Mai Thúy")]
    public void Each_name_is_read_in_its_own_font(string above, string typed, string meant)
    {
        var line = Read(above, typed).Members().Last();

        (line.Name, line.Faults.Length).ShouldBe((meant, 0));
    }

    [Fact]
    public void A_name_that_two_fonts_explain_waits_for_an_answer()
    {
        var file = Read(InTcvn3, "Cao Anh Lù");
        var question = file.Head.Questions.Single(asked => asked.Id.StartsWith("font/", StringComparison.Ordinal));
        file.Members().Last().Faults.ShouldContain(fault => fault.Field == "name");

        var answered = Read(InTcvn3, "Cao Anh Lù", (question.Id, question.Choices.Single(Reads("Cao Anh Lự")).Id));

        answered
            .Members()
            .Last()
            .ShouldSatisfyAllConditions(line => line.Name.ShouldBe("Cao Anh Lự"), line => line.Faults.ShouldBeEmpty());

        static Func<ReadChoice, bool> Reads(string name) => choice => choice.Words.Vi == name;
    }

    [Fact]
    public void A_name_that_is_Vietnamese_in_no_font_is_an_error() =>
        Read(InUnicode, "Nguyễn V¨n Hïng").Members().Last().Faults.ShouldContain(fault => fault.Field == "name");

    public void Dispose() => list.Dispose();

    private IListFile Read(string above, string name, params (string, string)[] answers) =>
        list.Read($"{above}{name},11/03/1980,52.202.001\n", answers);
}
