using System.Globalization;
using FsCheck;
using FsCheck.Fluent;
using Microsoft.FSharp.Core;
using Procedures.Api.OfficeFiles.Csv;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Register.Imports;

public sealed class DaysTests
{
    private static readonly DateOnly Today = new(2026, 12, 17);
    private static Config Seeded =>
        Config.QuickThrowOnFailure.WithReplay(FSharpOption<Replay>.Some(new Replay(new Rnd(17, 12_2026_1), null)));

    [Theory]
    [InlineData("1/5/1996", "01/05/1996")]
    [InlineData("01-05-96", "01/05/1996")]
    [InlineData("01.05.1996", "01/05/1996")]
    [InlineData("06 / 10 / 1978", "06/10/1978")]
    [InlineData("ngày 01 tháng 5 năm 1996", "01/05/1996")]
    [InlineData("Sinh ngày 1 tháng 5 năm 1996", "01/05/1996")]
    [InlineData("1996-05-01", "01/05/1996")]
    [InlineData("1996-05-01T00:00:00", "01/05/1996")]
    [InlineData("01/05/1996 00:00:00", "01/05/1996")]
    [InlineData("1-May-96", "01/05/1996")]
    [InlineData("01051996", "01/05/1996")]
    [InlineData("1051996", "01/05/1996")] // as a number its zero is lost
    [InlineData("010596", "01/05/1996")]
    [InlineData("35186", "01/05/1996")] // as Excel counts days
    [InlineData("19960501", "01/05/1996")]
    [InlineData("5/1996", "5/1996")]
    [InlineData("4.1988", "4/1988")]
    [InlineData("T4/1988", "4/1988")]
    [InlineData("041988", "4/1988")]
    [InlineData("00/04/1988", "4/1988")]
    [InlineData("00/00/1961", "1961")]
    [InlineData("1961", "1961")]
    [InlineData("năm 1961", "1961")]
    [InlineData("17/12/26", "17/12/2026")]
    [InlineData("1/1/27", "01/01/1927")] // later than today's year
    [InlineData("18/08/1989; 18/08/1990", "18/08/1989 18/08/1990")]
    [InlineData("07/03/2001 - 07/03/2002", "07/03/2001 07/03/2002")]
    [InlineData("24/10/2013 24/10/2014", "24/10/2013 24/10/2014")]
    [InlineData("31/02/1970", null)]
    [InlineData("5/13/1996", null)] // the day first, always
    [InlineData("29/2/2023", null)]
    [InlineData("5/12", null)]
    [InlineData("Xã Mẫu, ngày 1 tháng 5 năm 1996", null)]
    [InlineData("không rõ", null)]
    [InlineData("12/5/96/4", null)]
    public void A_date_is_read_as_people_write_it(string text, string? expected) =>
        (DateParser.Parse(text, Today) is { } days ? string.Join(' ', days) : null).ShouldBe(expected);

    [Fact]
    public void A_date_is_read_the_same_in_eight_formats()
    {
        string[] forms =
        [
            "d/M/yyyy",
            "dd-MM-yyyy",
            "dd.MM.yyyy",
            "ddMMyyyy",
            "yyyy-MM-dd",
            "d / M / yyyy",
            "'ngày' d 'tháng' M 'năm' yyyy",
            "dd/MM/yyyy HH:mm",
        ];
        Check.One(
            Seeded.WithMaxTest(300),
            Prop.ForAll(
                Gen.Choose(0, 55_000).ToArbitrary(),
                Gen.Choose(0, forms.Length - 1).ToArbitrary(),
                (after, form) =>
                {
                    var day = new DateOnly(1900, 1, 1).AddDays(after);
                    return DateParser.Parse(
                            day.ToDateTime(default).ToString(forms[form], CultureInfo.InvariantCulture),
                            Today
                        )
                            is [var read]
                        && read == new KnownDay(day);
                }
            )
        );
    }

    [Fact]
    public void Any_cell_text_gives_a_plausible_date_or_none()
    {
        const string Characters = "0123456789012345678/-. :;ngàyTthángnăm";
        Check.One(
            Seeded.WithMaxTest(1_000),
            Prop.ForAll(Gen.Choose(0, Characters.Length - 1).ArrayOf().ToArbitrary(), letters =>
                DateParser.Parse(string.Concat(letters.Select(at => Characters[at])), Today) is not { } days
                || days.All(day => day.First.Year is >= 1900 and <= 2100)
            )
        );
    }

    [Fact]
    public void Fields_come_back_as_they_were_written()
    {
        const string Characters = "aẫ ,;\"\n\r|";
        Check.One(
            Seeded.WithMaxTest(500),
            Prop.ForAll(
                Gen.Choose(0, Characters.Length - 1)
                    .ArrayOf()
                    .Select(at => string.Concat(at.Select(i => Characters[i])))
                    .NonEmptyListOf()
                    .ToArbitrary(),
                fields =>
                {
                    var line = string.Join(';', fields.Select(field => $"\"{field.Replace("\"", "\"\"")}\""));
                    var read = DelimitedFile
                        .ReadRecords(new StringReader($"{line}\r\n{line}"), ';')
                        .Select(record => record.ToArray())
                        .ToList();
                    return read.Count == 2 && read.All(record => record.SequenceEqual(fields));
                }
            )
        );
    }

    [Fact]
    public void Every_letter_of_the_old_fonts_is_known()
    {
        foreach (var letter in Samples.Expected.GetProperty("letters").EnumerateObject())
        {
            // TCVN3 has no capitals with a tone: a font of capitals shows the small ones
            OldFonts
                .Decode(letter.Value[0].GetString()!, FontEncoding.Tcvn3)
                .ShouldBeOneOf(letter.Name, letter.Name.ToLowerInvariant());
            OldFonts.Decode(letter.Value[1].GetString()!, FontEncoding.Vni).ShouldBe(letter.Name);
        }
    }
}
