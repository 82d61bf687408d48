using System.CommandLine;
using System.CommandLine.Help;

namespace Procedures.Api.Host.Operation;

/// <summary>The program's commands and their options. <c>--help</c> prints this list, and <see cref="CommandLine"/> parses with it.</summary>
internal static class CommandList
{
    public const string Demo = "demo";
    public const string Check = "check";
    public const string Doctor = "doctor";
    public const string Backup = "backup";
    public const string TestCopy = "test-copy";
    public const string Restore = "restore";
    public const string Verify = "verify";
    public const string SetAside = "set-aside";
    public const string CarryOver = "carry-over";
    public const string OpenSignIn = "open-sign-in";
    public const string CopyBackup = "copy-backup";
    public const string MakeKeys = "make-keys";
    public const string SetAddress = "set-address";
    public const string CheckEncryption = "check-encryption";
    public const string Changes = "changes";
    public const string Reindex = "reindex";
    public const string ReplaceKeys = "replace-keys";
    public const string ChangeDatabaseKey = "change-database-key";
    public const string CreateAdministrator = "create-administrator";
    public const string ResetAdministrator = "reset-administrator";
    public const string ApproveRequest = "approve-request";
    public const string ConfirmAccount = "confirm-account";

    public const string Version = "--version";
    public const string Port = "--port";
    public const string Data = "--data";
    public const string Postgres = "--postgres";
    public const string Empty = "--empty";
    public const string Full = "--full";
    public const string Clock = "--clock";
    public const string Strict = "--strict";
    public const string Day = "--day";
    public const string Format = "--format";
    public const string UserName = "--user-name";
    public const string Name = "--name";
    public const string Number = "--number";
    public const string Reason = "--reason";
    public const string Code = "--code";
    public const string Move = "--move";
    public const string Lock = "--lock";
    public const string Sha256 = "--sha256";
    public const string Certificate = "--certificate";
    public const string Key = "--key";
    public const string Proxy = "--proxy";
    public const string LaterSettings = "--later-settings";

    private const string About = """
        Runs the written procedures of a Party committee. Without a command, it starts the server.
        Any setting can follow a command, as --Section:Key=VALUE. "COMMAND --help" lists a command's options.
        """;

    public static Command Create()
    {
        var program = DatabaseCommand("procedures", About, PortOption());
        program.Add(SwitchOption(Version, "Print the version, the commit and the data format"));
        program.Add(new HelpOption());
        // without an action, the library would demand a command
        program.SetAction(_ => { });
        foreach (var command in Commands())
            program.Add(command);
        return program;
    }

    private static Command[] Commands() =>
        [
            DatabaseCommand(
                Demo,
                "Run the demo with a fictional province. No settings are needed",
                PortOption(),
                SwitchOption(Empty, "Start without past cases"),
                SwitchOption(Full, "Create the whole province, with 147,994 members"),
                ValueOption(Clock, "TIME", "The clock's start time, such as 2026-01-05T08:00, or \"now\" for real time")
            ),
            new Command(Check, "Check procedures on disk, run their scenarios and rehearse them. No database is needed")
            {
                SwitchOption(Strict, "Treat warnings as errors"),
                ValueOption(
                    Day,
                    "DAY",
                    "The date to use for rules and the rehearsal, such as 2027-03-01. The default is today"
                ),
            }.WithArgument("PATH", "A procedure's file or folder, a scenario, or a folder of procedures"),
            DatabaseCommand(Doctor, "Check the health of the installation. The exit code is 1 if a problem is urgent"),
            DatabaseCommand(Backup, "Create a backup. The host can keep running")
                .WithArgument("FILE", "The backup file to create"),
            DatabaseCommand(TestCopy, "Create a copy for testing, without restricted cases, keys or passwords")
                .WithArgument("FILE", "The file to create"),
            DatabaseCommand(
                    CopyBackup,
                    "Copy a backup to the folder Backup:CopyTo, on another machine or disk",
                    ValueOption(
                        Sha256,
                        "HASH",
                        "Copy nothing: another tool has made a copy elsewhere, and this is its hash"
                    )
                )
                .WithArgument("FILE", "The backup file"),
            DatabaseCommand(
                    Restore,
                    "Restore a backup into a new database, and verify it",
                    SwitchOption(Move, "The office only moves: every host had stopped before this backup was made")
                )
                .WithArgument("FILE", "The backup file to restore"),
            DatabaseCommand(
                OpenSignIn,
                "Let people sign in after a restore without a set-aside database",
                ValueOption(Lock, "NAME,NAME", "Disable these accounts first, and remove their passwords")
            ),
            DatabaseCommand(Verify, "Replay every case, and compare the result with what is stored")
                .WithArgument("FILE", "A backup to verify instead of the database", ArgumentArity.ZeroOrOne),
            DatabaseCommand(SetAside, "Move the database aside before a restore. Nothing is deleted"),
            DatabaseCommand(
                CarryOver,
                "For go-back: take numbers and lock-outs from the set-aside database, after an earlier version's restore",
                ValueOption(LaterSettings, "FILE", "The settings with the key of the set-aside database")
            ),
            new Command(
                MakeKeys,
                "Add Database:Key and Backup:Key to the settings if they are missing, and print them"
            ),
            new Command(SetAddress, "Set the office's address, and serve it with HTTPS")
            {
                ValueOption(Certificate, "FILE", "Your certificate with its chain, as PEM. Without it, one is made"),
                ValueOption(Key, "FILE", "The certificate's private key, as PEM"),
                SwitchOption(Proxy, "A proxy serves HTTPS. This is assumed if another program has the port"),
            }.WithArgument(
                "URL",
                "Such as https://quytrinh.tinhuy.example. Without it, the present one is printed",
                ArgumentArity.ZeroOrOne
            ),
            DatabaseCommand(
                CheckEncryption,
                "Before an upgrade: check that connections to other machines can be encrypted"
            ),
            DatabaseCommand(
                    Changes,
                    "List what is new since an earlier version, and what it means for this office",
                    ValueOption(Format, "N", "The earlier version's data format")
                )
                .WithArgument("FOLDER", "The earlier version's program folder"),
            DatabaseCommand(Reindex, "Ask the host to rebuild the search index"),
            DatabaseCommand(ReplaceKeys, "Replace the token and cookie keys. Everyone must sign in again"),
            DatabaseCommand(
                ChangeDatabaseKey,
                "Encrypt with Database:Key. Set Database:OldKey to the previous key, if any"
            ),
            DatabaseCommand(
                CreateAdministrator,
                "Create the first administrator, and print a one-time password",
                SelfCheckedOption(UserName, "NAME", "The username"),
                SelfCheckedOption(Name, "FULL NAME", "The person's name")
            ),
            DatabaseCommand(
                ResetAdministrator,
                "Print a new one-time password for an administrator",
                SelfCheckedOption(UserName, "NAME", "Which administrator, if there are several")
            ),
            DatabaseCommand(
                ApproveRequest,
                "Approve a request when no approver is available",
                SelfCheckedOption(Number, "N", "The request number"),
                SelfCheckedOption(Reason, "TEXT", "The reason, for the audit log")
            ),
            DatabaseCommand(
                ConfirmAccount,
                "Confirm an account when no one else can",
                SelfCheckedOption(UserName, "NAME", "The account"),
                SelfCheckedOption(Code, "CODE", "The code shown to the account's owner")
            ),
        ];

    private static Command DatabaseCommand(string name, string description, params Option[] options)
    {
        var command = new Command(name, description);
        foreach (var option in options)
            command.Add(option);
        command.Add(ValueOption(Data, "FOLDER", "The SQLite database folder. The default is ./data"));
        command.Add(
            ValueOption(
                Postgres,
                "CONNECTION",
                "Use PostgreSQL, with the connection string Host=…;Database=…;Username=…;Password=…"
            )
        );
        return command;
    }

    private static Command WithArgument(
        this Command command,
        string name,
        string description,
        ArgumentArity? arity = null
    )
    {
        command.Add(
            new Argument<string>(name) { Description = description, Arity = arity ?? ArgumentArity.ExactlyOne }
        );
        return command;
    }

    private static Option<string> PortOption() =>
        ValueOption(Port, "PORT", "The port on localhost. The demo uses 5080 by default");

    private static Option<bool> SwitchOption(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.Zero };

    /// <summary>If the option is repeated, its last value counts.</summary>
    private static Option<string> ValueOption(string name, string value, string description) =>
        new(name)
        {
            Description = description,
            HelpName = value,
            AllowMultipleArgumentsPerToken = true,
        };

    /// <summary>An option whose missing value the command reports itself, in both languages and with exit code 2.</summary>
    private static Option<string> SelfCheckedOption(string name, string value, string description)
    {
        var option = ValueOption(name, value, description);
        option.Arity = ArgumentArity.ZeroOrOne;
        return option;
    }
}
