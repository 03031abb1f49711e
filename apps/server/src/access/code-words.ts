/**
 * The words of invitation codes: plain English, model-chosen to be harmless on a wall. Codes are derived
 * from this list, so a change to it changes the codes of running invitations.
 */
export const CODE_WORDS: readonly string[] = `
able acai aces acme acre acts adds aeon afar agar ages ahoy aide aims airs airy ajar akin alas alga
ally aloe alps also alto alum amid amps anew ants apex apps apse aqua arch arcs area aria arid arks
arms arts asks atom atop auks aunt aura auto avid away awed awls axes axis axle baby back bags bait
bake bale ball balm band bank bard bark barn bars base bask bass bath bats baud bays bead beak beam
bean bear beat beds beef been beep bees beet bell belt bend best beta bias bide bids bike bill bind
bins bird bite bits blip blob bloc blog blot blue blur boar boas boat bode body bogs boil bold bolt
bond bone book boom boon boot born boss both bout bowl bows boxy brad bran bray brew brie brig brim
brio brow buck buds bugs bulb bulk bull bump bunk buoy burr busy buys buzz byte cabs cafe cage cake
calf call calm came camp cams cane cans cape caps card care carp cars cart case cash cask cast cats
cave cell cent chai chap char chat chef chew chia chic chin chip chop chug chum cite city clad clam
clap claw clay clef clip clog club clue coal coat coax cobs coda code cogs coho coil coin cola cold
colt comb cone cook cool coop coot cope copy cord core cork corn cost cosy cots cove cowl cows crab
crag cram crew crib crop crow crux cube cubs cues cuff cups curb curd cure curl cusp cute cyan dabs
dace dais dale dame damp dare dark dart dash data date daub dawn days deal dean dear deck deco deed
deem deep deer deft deli dell demo dens dent desk dewy dhow dial dice digs dill dime dims dine dint
dips disc dish dive dock dodo doer does dogs dojo doll dome done door dorm dory dote dots dove down
doze dram draw drew drip drop drum dual dubs duck duct dues duet duke duly dune dunk duos dusk dust
duty dyed dyes each earl earn ears ease east easy eats ebbs echo ecru eddy edge edgy edit eels eggs
elan elks elms else emit emus ends epic eras espy etch euro even ever ewer ewes exam exit expo eyes
face fact fade fads fair fall fame fans fare farm fast fate faun fawn feat feed feel fees feet fell
felt fend fens fern feta fete fife figs file fill film find fine fins fire firm firs fish fits five
fizz flag flan flap flat flax flew flex flip flit floe flop flow flue flux foal foam fobs fogs foil
fold folk fond font food foot ford fork form fort four fowl fray free fret frog from fuel full fund
funk furl furs fuse fuzz gaff gain gait gala gale game gaps garb gasp gate gave gaze gear gels gems
gene gent gets ghee gift gigs gild gill gilt gist give glad glee glen glow glue gnat gnaw gnus goal
goat goby goes gold golf gone gong good gown grab grad gram grew grey grid grin grip grit grow grub
gulf gull gulp gums guru gust gyms gyro hail hair hake hale half hall halo halt hand hare hark harp
hart hats haul have hawk haze hazy head heal heap hear heat heed heel heft heir held helm help hems
hens herb herd here hero hewn hide high hike hill hilt hint hire hiss hive hoax hobs hold home hone
honk hood hoof hook hoop hoot hope hops horn hose host hour howl hubs hues huff huge hugs hula hull
hums hunt hurl hush husk huts hymn hype ibex ibis iced ices icon idea idle idol imps inch info inks
inky inns into ions iota iris iron isle item jade jamb jams jars jaws jays jazz jeep jest jets jibs
jigs jinx jive jobs jogs join joke jolt jots joys judo july jump june jury just jute kale kart kata
keel keen keep kelp kept kerb keys kick kiln kilo kilt kind king kite kits kiwi knee knew knit knot
know kudu labs lace lads lady lags lair lake lamb lamp land lane laps lark last late lath laud lava
lawn laws lays lead leaf leak lean leap leas leek left legs lend lens lent less lets levy lido lids
lieu life lift like lilt lily limb lime limo line link lint lion list live load loaf loam loan lobe
lobs loch loci lock lode loft logo logs lone long look loom loop lope lore lost lots loud love luau
luck luge lull lure lurk lush lute lynx lyre made mail main make maki mall malt mama mane many maps
mare mark mars mart mash mask mass mast mate math mats maze mead meal mean meet mega meld melt meme
memo mend menu meow mere mesa mesh meta mews mica mice mild mile milk mill mime mind mine mini mink
mint miso mist mitt moat mock mode mole monk mono mood moon moos moot mops more morn moss most mote
moth move mown mows much mugs mule mull muon muse must myth naan nail name nano nape naps nave navy
near neat neck need neon nest nets news newt next nibs nice nigh nine node nods none nook noon nope
nori norm nose note noun nova null oaks oars oast oath oats oboe odds odes ohms oils oink okay okra
omen omit once ones only onto onyx opal open opts opus orbs orca ores oryx orzo ours outs oval oven
over owed owes owls owns oxen pace pack pact pads page paid pail pair pale palm pals pane pans papa
pare park part pass past path pats pave pawn paws pays peak peal pear peas peat peck peek peel peep
peer pegs pelt pens perk peso pets pews pick pier pies pika pike pile pine ping pink pins pint pipe
pips pita pith plan play plea plod plop plot ploy plug plum plus pods poem poet poke pole poll polo
pomp pond pong pony pool pops pore port pose posh post pots pour pram prep prim prod prom prop pros
prow pugs pull pulp puma pump puns pups pure purr push puts putt quad quay quip quit quiz raft rags
rail rain rake ramp rams rang rank rapt rare rasp rate rays read real ream reap redo reds reed reef
reel rein rely rent rest rhea ribs rice rich ride rife riff rift rigs rill rime rind ring rink ripe
rise risk rite road roam roar robe rock rode rods role roll roof rook room root rope rose rosy rota
rote roux rove rows ruby ruff rugs rule rune rung runs ruse rush rusk rust safe saga sage sago said
sail sake sale salt same sand sane sang saps sari sash save saws says scan scow seal seam sear seas
seat seed seek seem seen seep seer sees self sell send sent sets sewn sews shed shim shin ship shod
shoe shoo shop show shut side sift sigh sign silk sill silo silt sine sing sink sips site sits size
skew skid skim skip skis skit skua slab slam slat slaw sled slew slid slim slip sloe slot slow smew
snap snip snow snug soak soap soar soba sock soda sofa soft soil sold sole solo some song soon soot
sort soul soup sour sown soya span spar spas spec sped spin spot spry spud spun spur stag star stat
stay stem step stew stir stop stow stub subs such suds suit sumo sums sung suns sure surf swab swam
swan swap sway swim swum sync tabs tack taco tact tags tail take talc tale talk tall tame tamp tang
tank tape taps tarn taro tarp task taut taxi teak teal team teas tech teem tees tell temp tend tens
tent term tern test text than that thaw them then they thin this thud thus tick tide tidy tied tier
ties tile till tilt time tins tint tiny tips toad toes tofu toga toil toll tome tone tons took tool
toot tops torn tote tour town tows toys tram tray tree trek trim trio trip trod trot true tuba tube
tubs tuft tugs tuna tune turf turn tusk tutu twig twin twos type typo udon undo unit unto upon urge
used user uses vale vane vans vary vase vast vats veer veil vein vent verb very vest veto vets vial
vibe view vine visa void vole volt vote vows wade waft wage wait wake walk wall wand want ward ware
warm warp wash wasp watt wave wavy waxy ways wear webs week weir weld well went were west what when
whey whim whom wick wide wiki wild will wind wing wink wins wipe wire wiry wise wish wisp with wits
woks wolf wood woof wool word wore work worm worn wove wrap wren yaks yams yard yarn yawl yawn year
yell yeti yews yoga yolk your yoyo yule yurt zany zeal zero zest zeta zinc zing zips zone zoom zoos
`
  .trim()
  .toUpperCase()
  .split(/\s+/u);
